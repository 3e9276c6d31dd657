package io.windlass.kernel.ports.memory;

import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The data of one part of the budget, such as the tables of all replicas of a group on this node.
 *
 * <p><em>Lasting</em> bytes decide which writes are admitted. Caches, such as ids that files have too, use what is free
 * and never cause a refusal. Any thread.
 */
public final class PartMemory {
    private static final Holder.Kind SPARE =
            new Holder.Kind("spare room", "new data of this part reuses it; the next snapshot frees deleted rows");

    private final MemoryPool pool;
    private final MemoryPool lasting;
    private final MemoryPool lastingOfNode;
    private final Map<String, SystemMemory> systems = new ConcurrentHashMap<>();

    /**
     * @param pool the part of the budget, whose name, reserve and limit apply
     * @param lastingOfNode the lasting bytes of all parts
     */
    public PartMemory(MemoryPool pool, MemoryPool lastingOfNode) {
        this.pool = pool;
        this.lasting = lastingOfNode.part(pool.name(), pool.reserve(), pool.limit());
        this.lastingOfNode = lastingOfNode;
    }

    /** A part outside the budget of a node. */
    public static PartMemory alone(String name, long limit) {
        return new PartMemory(new MemoryPool(name, limit), new MemoryPool(name, limit));
    }

    /** The holders of a system; the same object at each call. */
    public SystemMemory of(String system) {
        return systems.computeIfAbsent(system, name -> new SystemMemory(name, this));
    }

    /** All bytes of the part. Caches and buffers are acquired here. */
    public MemoryPool pool() {
        return pool;
    }

    /** Counts lasting bytes; negative ones are released. */
    public void hold(long bytes) {
        pool.acquire(bytes);
        lasting.acquire(bytes);
    }

    /** The lasting bytes. */
    public long used() {
        return lasting.used();
    }

    /** The most that the part can hold while all others are empty. */
    public long limit() {
        return lasting.limit();
    }

    /** The lasting bytes that still fit on this node; negative beyond the limit. */
    public long free() {
        return lasting.free();
    }

    /** The lasting bytes that still fit on this node and on the others. */
    public long free(FreeMemory elsewhere) {
        return Math.min(free(), elsewhere.bytes());
    }

    /** The bytes by which caches may grow. A full pool leaves them a little, so transfers keep their rate. */
    public long freeForCaches() {
        return Math.max(pool.free(), overdraft() - (pool.used() - used()));
    }

    /** The room beyond a full pool that only this part has. */
    long overdraft() {
        return Math.min(pool.reserve() / 4, limit() / 32);
    }

    /** Whether all parts together are so far beyond the pool that the collector has no room to spare. */
    boolean isPoolOverdrawn() {
        return lasting.freeInParent() < -lastingOfNode.limit() / 32;
    }

    /** Whether the part alone is a quarter beyond its limit, as after a restart with a lower one. */
    boolean isOverrun() {
        return used() - limit() > limit() / 4;
    }

    /** The size at which a single holder stops in a part with this much room. */
    public static long largestHolder(long roomBytes) {
        return roomBytes / (SystemMemory.HOLDER_FACTOR + 1) * SystemMemory.HOLDER_FACTOR;
    }

    /** The lasting bytes as a share of the size at which refusals can begin. */
    public double utilization() {
        return (double) used() / Math.max(1, largestHolder(used() + free() - margin(FreeMemory.UNLIMITED)));
    }

    /** The last free bytes, which large holders leave. */
    long margin(FreeMemory elsewhere) {
        return Math.max(0, Math.min(limit() / 64, used() / 8 + free(elsewhere) / 8));
    }

    /** Whether {@code bytes} are so much of the full memory that their holder is the one to shrink. */
    boolean isMainCause(long bytes, FreeMemory elsewhere) {
        return bytes >= (isCapped() || elsewhere.bytes() < free() ? used() : lastingOfNode.used()) / 5;
    }

    private boolean isCapped() {
        return limit() - used() < lasting.freeInParent();
    }

    /** Whether a holder could be large enough to be refused. */
    public boolean isShort(FreeMemory elsewhere) {
        return used() / SystemMemory.HOLDER_FACTOR >= free(elsewhere) - margin(elsewhere);
    }

    /** Whether every write is admitted, so that nobody needs to find its holder. */
    public boolean admitsAll(FreeMemory elsewhere) {
        return !lasting.hasTenantShares() && !isShort(elsewhere);
    }

    /** Whether the part has used two thirds of its room, so that idle rows should leave. */
    public boolean isUnderPressure(FreeMemory elsewhere) {
        return used() / 2 >= free(elsewhere);
    }

    /** The same for the part or for the cap of a tenant. */
    public boolean isUnderPressure(int tenant, FreeMemory elsewhere) {
        return isUnderPressure(elsewhere) || caps(tenant).anyMatch(cap -> cap.used() >= cap.limit() / 3 * 2);
    }

    /** The holders in no order, and the memory that has none if it is much. */
    public Stream<Holding> holdings() {
        List<Holding> all =
                systems.values().stream().flatMap(SystemMemory::holdings).toList();
        long rest = used() - all.stream().mapToLong(Holding::bytes).sum();
        return rest > Math.max(used(), limit() / 2) / 8
                ? Stream.concat(all.stream(), Stream.of(new Holding(pool.name(), SPARE.of(0, pool.name()), rest)))
                : all.stream();
    }

    void attribute(int tenant, long bytes) {
        caps(tenant).forEach(cap -> cap.attribute(bytes));
    }

    /** A tenant at its cap adds no item, and changes what it has up to a quarter beyond. */
    Optional<String> tenantRefusal(int tenant, Growth growth) {
        return caps(tenant)
                .filter(cap -> cap.used() - cap.limit() >= (growth == Growth.CHANGE ? cap.limit() / 4 : 0))
                .findFirst()
                .map(MemoryPool::shortageOfTenant);
    }

    private Stream<MemoryPool> caps(int tenant) {
        return List.of(lasting, lastingOfNode).stream()
                .filter(whole -> whole.limitOf(tenant) < whole.limit())
                .map(whole -> whole.ofTenant(tenant));
    }

    String describeShortage(String effect, String remedy, FreeMemory elsewhere) {
        if (elsewhere.bytes() < free()) {
            return "the memory for " + pool.name() + " is nearly full on node " + elsewhere.node() + ", so " + effect
                    + ": " + remedy + ", or raise that node's heap or its cap in memory.parts";
        }
        return "the memory for " + pool.name() + " is nearly full, so " + effect + ": " + remedy
                + (isCapped() ? ", or raise the cap in memory.parts or memory.tables" : ", or raise the heap");
    }
}
