package io.windlass.kernel.ports;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;

/**
 * The node's memory budget, a part of it, or a share of a part. It counts bytes and allocates none. Bytes also count in
 * the parent, so both limits apply. A part's reserve counts there even while it is unused. Any thread.
 */
public final class MemoryPool {
    private static final int WHOLE_PERCENT = 100;
    private static final double MEGABYTE = 1e6;

    private final String name;
    private final long reserve;
    private final long floor;
    private final long limit;
    private final Optional<MemoryPool> parent;
    private final Optional<IntUnaryOperator> tenantPercent;
    private final Map<Integer, MemoryPool> tenants = new ConcurrentHashMap<>();
    private final AtomicLong used = new AtomicLong();

    /** Creates a part of which any tenant may take all. */
    public MemoryPool(String name, long limit) {
        this(name, 0, 0, limit, Optional.empty(), Optional.empty());
    }

    /**
     * Creates a part.
     *
     * @param name its name in the setting {@code memory.parts}
     * @param tenantPercent the share of the limit that a tenant may take
     */
    public MemoryPool(String name, long limit, IntUnaryOperator tenantPercent) {
        this(name, 0, 0, limit, Optional.empty(), Optional.of(tenantPercent));
    }

    private MemoryPool(
            String name,
            long reserve,
            long floor,
            long limit,
            Optional<MemoryPool> parent,
            Optional<IntUnaryOperator> tenantPercent) {
        this.name = name;
        this.reserve = reserve;
        this.floor = floor;
        this.limit = limit;
        this.parent = parent;
        this.tenantPercent = tenantPercent;
    }

    /**
     * Creates a share with a lower limit; the rest stays in reserve for other users of this pool.
     */
    public MemoryPool share(long bytes) {
        return part(name, 0, bytes);
    }

    /** Creates a share for short work, which gets {@code floorBytes} even if that overdraws this pool. */
    public MemoryPool share(long floorBytes, long limitBytes) {
        return new MemoryPool(name, 0, floorBytes, limitBytes, Optional.of(this), tenantPercent);
    }

    /** Creates a part that always gets {@code reserveBytes}, and up to {@code limitBytes} while this pool has room. */
    public MemoryPool part(String partName, long reserveBytes, long limitBytes) {
        acquire(reserveBytes);
        return new MemoryPool(partName, reserveBytes, 0, limitBytes, Optional.of(this), tenantPercent);
    }

    /** The share of a tenant; the same object at each call. */
    public MemoryPool ofTenant(int tenant) {
        return tenants.computeIfAbsent(tenant, missing -> share(limitOf(missing)));
    }

    /** The limit of a tenant's share in bytes. */
    public long limitOf(int tenant) {
        int percent = tenantPercent.map(one -> one.applyAsInt(tenant)).orElse(WHOLE_PERCENT);
        return percent == WHOLE_PERCENT ? limit : limit / WHOLE_PERCENT * percent;
    }

    /** Counts {@code bytes} if they fit; otherwise counts nothing and returns false. */
    public boolean tryAcquire(long bytes) {
        acquire(bytes);
        if (free() >= 0) {
            return true;
        }
        release(bytes);
        return false;
    }

    /** Counts {@code bytes} even beyond the limit, for memory that is in use already. */
    public void acquire(long bytes) {
        long now = used.addAndGet(bytes);
        long beyondReserve = Math.max(now, reserve) - Math.max(now - bytes, reserve);
        if (beyondReserve != 0 && parent.isPresent()) {
            parent.get().acquire(beyondReserve);
        }
    }

    /** Counts {@code bytes} for this share alone, because its part has them already. */
    public void attribute(long bytes) {
        used.addAndGet(bytes);
    }

    /** Whether tenants may have limits below the whole. */
    public boolean hasTenantShares() {
        return tenantPercent.isPresent();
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
        return Math.min(limit - used.get(), freeInParent());
    }

    /** The same without this pool's own limit. */
    public long freeInParent() {
        if (parent.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long unused = reserve - used.get();
        long shared = parent.get().free();
        if (floor > 0) {
            return Math.max(shared, floor - used.get());
        }
        return reserve > 0 && unused >= 0 ? unused + Math.max(0, shared) : shared;
    }

    public long reserve() {
        return reserve;
    }

    /** The reason for a refusal: the limit that is nearest, and the setting that raises it. */
    public String shortage() {
        if (reserve > 0 && freeInParent() < limit - used.get()) {
            return "the memory for " + name + " is used up, because the node is full: delete data, or raise the heap";
        }
        if (reserve == 0 && parent.isPresent() && freeInParent() <= limit - used.get()) {
            return parent.get().shortage();
        }
        boolean isOfTenant =
                parent.filter(whole -> whole.tenants.containsValue(this)).isPresent();
        return isOfTenant ? shortageOfTenant() : usedUp("the memory") + "its part in memory.parts, or the heap";
    }

    /** The reason for a refusal by the limit of a tenant's share. */
    public String shortageOfTenant() {
        return usedUp("this tenant's share of the memory") + "it in memory.tenants";
    }

    private String usedUp(String subject) {
        return String.format(Locale.ROOT, "%s for %s is used up (%.1f MB): raise ", subject, name, limit / MEGABYTE);
    }
}
