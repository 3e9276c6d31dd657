package io.windlass.kernel.ports;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;

/**
 * One part of the node's memory budget, or a share of a part. It counts bytes and allocates none.
 * Bytes of a share also count in its part, so both limits apply. Any thread.
 */
public final class MemoryPool {
    private static final int WHOLE_PERCENT = 100;
    private static final double MEGABYTE = 1e6;

    private final String name;
    private final long limit;
    private final Optional<MemoryPool> parent;
    private final IntUnaryOperator tenantPercent;
    private final Map<Integer, MemoryPool> tenants = new ConcurrentHashMap<>();
    private final AtomicLong used = new AtomicLong();

    /** Creates a part of which any tenant may take all. */
    public MemoryPool(String name, long limit) {
        this(name, limit, tenant -> WHOLE_PERCENT);
    }

    /**
     * Creates a part.
     *
     * @param name its name in the setting {@code memory.parts}
     * @param tenantPercent the share of the limit that a tenant may take
     */
    public MemoryPool(String name, long limit, IntUnaryOperator tenantPercent) {
        this(name, limit, Optional.empty(), tenantPercent);
    }

    private MemoryPool(
            String name, long limit, Optional<MemoryPool> parent, IntUnaryOperator tenantPercent) {
        this.name = name;
        this.limit = limit;
        this.parent = parent;
        this.tenantPercent = tenantPercent;
    }

    /**
     * Creates a share with a lower limit; the rest stays in reserve for other users of this pool.
     */
    public MemoryPool share(long bytes) {
        return new MemoryPool(name, bytes, Optional.of(this), tenantPercent);
    }

    /** The share of a tenant; the same object at each call. */
    public MemoryPool ofTenant(int tenant) {
        return tenants.computeIfAbsent(tenant, missing -> share(limitOf(missing)));
    }

    /** The limit of a tenant's share in bytes. */
    public long limitOf(int tenant) {
        int percent = tenantPercent.applyAsInt(tenant);
        return percent == WHOLE_PERCENT ? limit : limit / WHOLE_PERCENT * percent;
    }

    /** Counts {@code bytes} if they fit; otherwise counts nothing and returns false. */
    public boolean tryAcquire(long bytes) {
        if (used.addAndGet(bytes) <= limit
                && (parent.isEmpty() || parent.get().tryAcquire(bytes))) {
            return true;
        }
        used.addAndGet(-bytes);
        return false;
    }

    /** Counts {@code bytes} even beyond the limit, for memory that is in use already. */
    public void acquire(long bytes) {
        used.addAndGet(bytes);
        if (parent.isPresent()) {
            parent.get().acquire(bytes);
        }
    }

    /** Returns acquired bytes. */
    public void release(long bytes) {
        acquire(-bytes);
    }

    public String name() {
        return name;
    }

    /** The limit in bytes. */
    public long limit() {
        return limit;
    }

    /** The acquired bytes. */
    public long used() {
        return used.get();
    }

    /** The bytes that can still be acquired; negative beyond the limit. */
    public long free() {
        long own = limit - used.get();
        return parent.isEmpty() ? own : Math.min(own, parent.get().free());
    }

    /** The reason for a refusal: the limit that is nearest, and the setting that raises it. */
    public String shortage() {
        if (parent.isPresent() && parent.get().free() <= limit - used.get()) {
            return parent.get().shortage();
        }
        boolean isOfTenant = parent.filter(whole -> whole.tenants.containsValue(this)).isPresent();
        return String.format(
                Locale.ROOT,
                isOfTenant
                        ? "this tenant's share of the memory for %s is used up (%.1f MB): raise it"
                                + " in memory.tenants"
                        : "the memory for %s is used up (%.1f MB): raise its part in memory.parts,"
                                + " or the heap",
                name,
                limit / MEGABYTE);
    }
}
