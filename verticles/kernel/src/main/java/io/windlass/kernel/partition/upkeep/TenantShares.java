package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Tables;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Charges the rows of a partition to their tenants' shares of the memory for tables. It counts a
 * cut on the reader's loop, so a tenant can exceed its share by what it writes during one count.
 * Without shares it does nothing. Used on the partition's loop.
 */
final class TenantShares {
    /** A change by this fraction of the partition's limit starts a count at once. */
    private static final int STEPS = 64;

    /** After smaller changes, counting takes at most this fraction of the reader's time. */
    private static final int REST_FACTOR = 20;

    private final PartitionPorts world;
    private final Tables tables;
    private final MemoryPool pool;
    private final long stepBytes;
    private final PartitionObserver observer;
    private Map<Integer, Long> charged = Map.of();
    private long countedBytes;
    private long countedDigest;
    private long restsUntil;
    private boolean isCounting;
    private boolean isClosed;

    TenantShares(PartitionPorts world, Tables tables, Limits limits, PartitionObserver observer) {
        this.world = world;
        this.tables = tables;
        this.pool = limits.budget().tables();
        this.stepBytes = limits.state().tableBytes() / STEPS;
        this.observer = observer;
    }

    /** Whether any tenant has less than the whole. */
    boolean exist() {
        return pool.hasTenantShares();
    }

    /** The reason why {@code tenant} may not add rows; empty if it may. */
    Optional<String> refusal(int tenant) {
        long limit = pool.limitOf(tenant);
        return limit < pool.limit() && pool.ofTenant(tenant).used() >= limit
                ? Optional.of(pool.ofTenant(tenant).shortageOfTenant())
                : Optional.empty();
    }

    Optional<IntPredicate> shortOfMemory() {
        IntPredicate isShort = tenant -> pool.ofTenant(tenant).used() >= pool.limitOf(tenant) / 3 * 2;
        return charged.keySet().stream().anyMatch(isShort::test) ? Optional.of(isShort) : Optional.empty();
    }

    /** Notes that rows which stay in memory take {@code bytes}. */
    void measured(long bytes) {
        if (exist() && !isCounting && Math.abs(bytes - countedBytes) >= stepBytes) {
            countedBytes = bytes;
            count();
        }
    }

    /** Counts again if rows have changed, and the last count is long enough ago. */
    void sweep() {
        if (exist()
                && !isCounting
                && tables.digest() != countedDigest
                && world.clock().monotonicNanos() - restsUntil >= 0) {
            count();
        }
    }

    /** Takes all charges back. */
    void close() {
        charge(Map.of());
        isClosed = true;
    }

    private void count() {
        isCounting = true;
        countedDigest = tables.digest();
        Cut cut = tables.cut();
        world.readerLoop().execute(() -> countThere(cut));
    }

    private void countThere(Cut cut) {
        long began = world.clock().monotonicNanos();
        Map<Integer, Long> bytes = new TreeMap<>();
        Runnable report = () -> charge(bytes);
        try {
            tables.types().forEach(type -> type.charge(cut, (t, n) -> bytes.merge(t, n, Long::sum)));
        } catch (RuntimeException bug) {
            report = () -> observer.requestFailed(bug);
        }
        long ended = world.clock().monotonicNanos();
        Runnable then = report;
        world.partitionLoop().execute(() -> {
            cut.release();
            isCounting = false;
            restsUntil = ended + (ended - began) * REST_FACTOR;
            then.run();
        });
    }

    private void charge(Map<Integer, Long> bytes) {
        if (!isClosed) {
            bytes.forEach((tenant, more) -> pool.ofTenant(tenant).attribute(more));
            charged.forEach((tenant, less) -> pool.ofTenant(tenant).attribute(-less));
            charged = bytes;
        }
    }
}
