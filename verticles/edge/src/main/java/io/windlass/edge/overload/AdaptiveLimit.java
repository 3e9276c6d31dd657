package io.windlass.edge.overload;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the bytes that a tenant has in progress while its clients time out. Requests that share the processors all end
 * late, but a few at a time end soon. Each client that gives up halves the limit, and the limit ends when none has for
 * a while. So patient clients never meet it. Used on one event loop.
 */
public final class AdaptiveLimit {
    /** Enough to keep a partition busy. */
    static final long BYTES_MIN = 4 << 20;

    static final long LASTS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Map<Integer, Tenant> tenants = new HashMap<>();
    private final LongSupplier clock;

    private static final class Tenant {
        private long bytes;
        private long limit = Long.MAX_VALUE;
        private long limitedNanos;
    }

    /** {@code clock} has monotonic nanoseconds. */
    public AdaptiveLimit(LongSupplier clock) {
        this.clock = clock;
    }

    /** Whether a further request may begin. */
    public boolean admits(int tenant) {
        Tenant own = tenants.get(tenant);
        return own == null || own.bytes < own.limit || clock.getAsLong() - own.limitedNanos > LASTS_NANOS;
    }

    /** Counts bytes that begin, or with a negative number, that end. */
    public void add(int tenant, long bytes) {
        tenants.computeIfAbsent(tenant, any -> new Tenant()).bytes += bytes;
    }

    /** A client has left while it waited for the answer to a request that is still counted. */
    public void abandoned(int tenant) {
        Tenant own = tenants.get(tenant);
        long now = clock.getAsLong();
        long before = now - own.limitedNanos > LASTS_NANOS ? own.bytes : Math.min(own.limit, own.bytes);
        own.limit = Math.max(BYTES_MIN, before / 2);
        own.limitedNanos = now;
    }
}
