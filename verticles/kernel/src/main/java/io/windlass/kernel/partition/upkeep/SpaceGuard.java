package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.HeapTooSmallException;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.table.Tables;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Admission control: counts a partition's tables in the node's memory, and refuses commands by the rules of {@link
 * SystemMemory} and {@link Headroom}.
 *
 * <pre>
 *   free memory           more than the ids take ... less ................. none
 *   ids that files have   stay                     | leave, oldest first  | leave before the next command is decided
 * </pre>
 */
public final class SpaceGuard {
    /** The memory of an id, including its index slot. */
    private static final int ID_BYTES = 64;

    /** The minimum number of rows that justifies a file. */
    private static final int FILE_ROWS_MIN = 1_024;

    /** Cuts may always take this fraction of the lasting rows, for which the heap has room beyond the pool. */
    private static final int CUT_SHARE = 16;

    private static final long CUT_BYTES_MIN = 1 << 20;

    private static final String NO_FILES = "the memory is full of ids that cannot be written to files: free disk space";

    final ReplayPeak peak = new ReplayPeak();

    private final Limits limits;
    private final Tables tables;
    private final PartMemory memory;
    private final Map<String, SystemMemory> systems = new HashMap<>();
    private final HolderCensus census;
    private final PartitionObserver observer;
    private final Clock clock;
    private SiblingRows sibling = new SiblingRows(0, 0);
    private long siblingBytes;
    private long heldBytes;
    private Headroom headroom = Headroom.AMPLE;
    private long lastingBytes;
    private long evictableBytes;
    private long cutBytes;
    private boolean isMeasured;
    private boolean isArchiveStuck;
    private boolean isUnderPressure;
    private boolean isClosed;

    SpaceGuard(Limits limits, FeatureStates hosts, Clock clock, PartitionObserver observer) {
        this.limits = limits;
        this.tables = hosts.tables();
        this.memory = limits.budget()
                .tables()
                .orElseGet(() -> PartMemory.alone("tables", limits.state().tableBytes()));
        this.census = new HolderCensus(hosts, memory, clock, observer);
        this.observer = observer;
        this.clock = clock;
        for (Hosted<?> hosted : hosts.all()) {
            systems.put(
                    hosted.feature().name(), memory.of(hosted.feature().access().system()));
        }
        observer.headroom(headroom);
    }

    /**
     * Records the memory use of committed rows.
     *
     * @param changedOnly see {@link Tables#measure}
     * @param isStuck whether rows wait for an archive file that is not being written
     */
    void measure(boolean changedOnly, boolean isStuck) {
        if (isClosed) {
            return;
        }
        isMeasured = true;
        isArchiveStuck = isStuck;
        long bytes = tables.measure(changedOnly, observer::rows);
        long evictable = tables.ageing().memoryBytes();
        count(bytes - evictable, evictable);
        observer.memory(bytes, lastingBytes);
        follow();
    }

    /** The tables have all rows of the parent in a split. */
    void inherited() {
        sibling = new SiblingRows(tables.memoryBytes() - tables.ageing().memoryBytes(), clock.monotonicNanos());
    }

    /** Counts the rows of a snapshot while it loads, before others take their room. On the reader's loop. */
    synchronized void measureLoaded() {
        if (!isClosed) {
            count(tables.memoryBytes() - tables.ageing().memoryBytes(), 0);
        }
    }

    /**
     * Counts the old rows that cuts hold as a cache. Returns them as a percentage of their room, which is half of the
     * memory that would be free without them.
     */
    long measureCuts() {
        long bytes = isClosed ? 0 : tables.cutBytes();
        if (bytes != cutBytes) {
            memory.pool().acquire(bytes - cutBytes);
            cutBytes = bytes;
        }
        long assured = Math.max(CUT_BYTES_MIN, lastingBytes / CUT_SHARE);
        return bytes == 0 ? 0 : 100 * bytes / Math.max(assured, memory.pool().free() / 2 + bytes / 2);
    }

    /** Whether the rows have been counted on the partition's loop, so that no snapshot is loading. */
    boolean isMeasured() {
        return isMeasured && !isClosed;
    }

    private void count(long lasting, long evictable) {
        long foreign = sibling.among(lasting, clock.monotonicNanos());
        long held = isClosed ? 0 : peak.held(lasting, foreign);
        memory.hold(held - heldBytes);
        heldBytes = held;
        memory.pool().acquire((evictable + foreign) - (evictableBytes + siblingBytes));
        siblingBytes = foreign;
        lastingBytes = lasting;
        evictableBytes = evictable;
    }

    /** Follows the pool, which other partitions fill and free too. */
    void sweep() {
        if (isMeasured()) {
            count(lastingBytes, evictableBytes);
            follow();
            isUnderPressure = memory.isUnderPressure(elsewhere())
                    || (memory.pool().hasTenantShares() && census.hasTenant(this::isUnderPressure));
        }
    }

    private void follow() {
        census.step(lastingBytes, siblingBytes);
        note(headroom.hasLogRoom(), headroom.disk(), memory.isShort(elsewhere()));
    }

    /** Gives the partition's memory back. */
    synchronized void close() {
        isClosed = true;
        census.close();
        count(0, 0);
        measureCuts();
    }

    /** Records whether the disk has space for further frames. */
    public void onDisk(boolean enough) {
        note(enough, headroom.disk(), headroom.isMemoryShort());
    }

    public void onDisk(DiskPressure pressure) {
        note(headroom.hasLogRoom(), pressure, headroom.isMemoryShort());
    }

    private void note(boolean hasLogRoom, DiskPressure disk, boolean isMemoryShort) {
        Headroom now = new Headroom(hasLogRoom, disk, isMemoryShort);
        if (!now.equals(headroom)) {
            headroom = now;
            observer.headroom(now);
        }
    }

    /** Whether ids are evicted as soon as they are archived. */
    boolean isTight() {
        return evictableBytes > Math.max(0, memory.freeForCaches());
    }

    /** Whether decisions must wait until ids have been evicted. */
    boolean isFull() {
        return evictableBytes > 0 && memory.freeForCaches() <= 0;
    }

    /** The number of ids per file, chosen so that unarchived ids use at most a quarter of the free memory. */
    int fileRows() {
        long fitting = memory.freeForCaches() / (4 * ID_BYTES);
        return (int) Math.min(limits.state().ids().sealed(), Math.max(FILE_ROWS_MIN, fitting));
    }

    /** The memory that filters of old ids may take: a power of two, so that their buffers are reused. Any thread. */
    long filterBytes() {
        return Long.highestOneBit(Math.max(memory.free() / 4, memory.limit() / 256));
    }

    /** Selects the tenants whose idle rows should leave; empty for none. */
    public Optional<IntPredicate> shortOfMemory() {
        return isUnderPressure ? Optional.of(this::isUnderPressure) : Optional.empty();
    }

    private boolean isUnderPressure(int tenant) {
        return memory.isUnderPressure(tenant, elsewhere());
    }

    Optional<HeapTooSmallException> overrun() {
        return limits.budget().overrun().get().map(HeapTooSmallException::new);
    }

    /** Fails if the heap cannot hold the replica. One that still loads its snapshot is left alone. */
    public void requireHeap() {
        if (isMeasured()) {
            overrun().ifPresent(cause -> {
                throw cause;
            });
        }
    }

    private FreeMemory elsewhere() {
        return limits.budget().elsewhere().get();
    }

    /**
     * The reason why a command cannot be admitted, empty if it can.
     *
     * @param hasRows whether the rows may be read
     */
    public <S> Optional<String> refusal(Hosted<S> hosted, Command<S> command, boolean hasRows) {
        Growth usual = command.isOpening() ? Growth.NEW_ITEM : Growth.CHANGE;
        Optional<String> ofDisk = diskRefusal(hosted);
        FreeMemory elsewhere = elsewhere();
        if (!headroom.hasLogRoom() || (ofDisk.isEmpty() && memory.admitsAll(elsewhere))) {
            return ofDisk;
        }
        S state = hosted.decided();
        SystemMemory system = systems.get(hosted.feature().name());
        Optional<Holder> holder = ask(hasRows, () -> command.holder(state), Holder.of(command.chargedTenant()));
        Growth growth = ask(hasRows, () -> command.growth(state), usual);
        Supplier<Boolean> isFreeing = () -> command.isFreeing(state, system.hasReserve(holder, elsewhere));
        return ofDisk.or(() -> system.refusal(holder, growth, elsewhere))
                .filter(why -> !ask(hasRows, isFreeing, command.isFreeing()));
    }

    /** The reason why the packed commands at {@code places} cannot be admitted, empty if they can. */
    public <S> Optional<String> refusal(Hosted<S> hosted, PackedCommands<S> packed, int[] places, boolean hasRows) {
        Optional<String> why = diskRefusal(hosted);
        FreeMemory elsewhere = elsewhere();
        if (memory.admitsAll(elsewhere)) {
            return why;
        }
        S state = hosted.decided();
        SystemMemory system = systems.get(hosted.feature().name());
        for (int i = 0; i < places.length && why.isEmpty(); i++) {
            int index = places[i];
            Growth growth = ask(hasRows, () -> packed.growth(state, index), Growth.CHANGE);
            Optional<Holder> holder =
                    ask(hasRows && growth != Growth.NONE, () -> packed.holder(state, index), Optional.empty());
            why = system.refusal(holder, growth, elsewhere);
        }
        return why;
    }

    private Optional<String> diskRefusal(Hosted<?> hosted) {
        Optional<String> why =
                headroom.diskShortage(hosted.feature().priority()).map(Headroom.Shortage::detail);
        return why.isEmpty() && isArchiveStuck && isFull() ? Optional.of(NO_FILES) : why;
    }

    /** Asks a command that reads rows. If it throws, its decision will too, and report that. */
    private static <T> T ask(boolean hasRows, Supplier<T> question, T otherwise) {
        try {
            return hasRows ? question.get() : otherwise;
        } catch (RuntimeException | Error e) {
            return otherwise;
        }
    }
}
