package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that one store holds of one share of the memory for series. Only the limits of that
 * share refuse it, so requests that borrow from the rest of the part cost no series. Thread-safe.
 */
final class Allowance {
    private final MemoryPool all;
    private final MemoryPool tenant;
    private final AtomicLong held = new AtomicLong();

    Allowance(MemoryPool share, int tenant) {
        this.all = share;
        this.tenant = share.ofTenant(tenant);
    }

    boolean fits(long bytes) {
        return fitsTenant(bytes) && all.used() + bytes <= all.limit();
    }

    /** Whether {@code bytes} fit if other tenants make room. */
    boolean fitsTenant(long bytes) {
        return tenant.used() + bytes <= tenant.limit();
    }

    /** Counts bytes, also beyond the limit; returns them if they are negative. */
    void add(long bytes) {
        if (bytes != 0) {
            held.addAndGet(bytes);
            tenant.acquire(bytes);
        }
    }

    long held() {
        return held.get();
    }

    void releaseAll() {
        tenant.release(held.getAndSet(0));
    }

    String shortage() {
        return tenant.shortage();
    }
}
