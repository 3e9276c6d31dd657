package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.table.Tables;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Admission control: refuses commands when the disk or the memory for tables is full, see {@link
 * Headroom}.
 *
 * <pre>
 *   memory of the tables   0 ... a half ............... all of it
 *   ids that files have    stay  | leave, oldest first  | leave before the next command is decided
 * </pre>
 */
public final class SpaceGuard {
    /** The memory of an id, including its index slot. */
    private static final int ID_BYTES = 64;

    /** The minimum number of rows that justifies a file. */
    private static final int FILE_ROWS_MIN = 1_024;

    private final Limits all;
    private final MemoryPool pool;
    private final TenantShares shares;
    private final PartitionObserver observer;
    private Limits.State limits;
    private Headroom headroom;
    private long tableBytes;
    private long lastingBytes;
    private boolean isMeasured;

    SpaceGuard(Limits limits, TenantShares shares, PartitionObserver observer) {
        this.all = limits;
        this.limits = limits.stateNow();
        this.pool = limits.budget().tables();
        this.shares = shares;
        this.observer = observer;
        this.headroom = Headroom.ample(pool.name());
        observer.headroom(headroom);
    }

    /**
     * Records the memory use of committed rows.
     *
     * @param changedOnly see {@link Tables#measure}
     * @param sealing whether an archive file is being written, after which rows can be evicted
     */
    void measure(Tables tables, boolean changedOnly, boolean sealing) {
        isMeasured = true;
        limits = all.stateNow();
        tableBytes = tables.measure(changedOnly, observer::rows);
        lastingBytes = tableBytes - tables.ageing().memoryBytes();
        observer.memory(tableBytes, lastingBytes);
        shares.measured(lastingBytes);
        Headroom.Fill fill = isFull() && !sealing ? Headroom.Fill.FULL : Headroom.Fill.of(lastingBytes, limits);
        note(headroom.hasLogRoom(), headroom.disk(), fill);
    }

    /** Records whether the disk has space for further frames. */
    public void onDisk(boolean enough) {
        note(enough, headroom.disk(), headroom.tables());
    }

    public void onDisk(DiskPressure pressure) {
        note(headroom.hasLogRoom(), pressure, headroom.tables());
    }

    private void note(boolean hasLogRoom, DiskPressure disk, Headroom.Fill tables) {
        Headroom now = new Headroom(pool.name(), hasLogRoom, disk, tables);
        if (!now.equals(headroom)) {
            headroom = now;
            observer.headroom(now);
        }
    }

    /** Whether the share of memory differs from that of the last measurement. */
    boolean isResized() {
        return isMeasured && all.stateNow().tableBytes() != limits.tableBytes();
    }

    /** Whether ids are evicted as soon as they are archived. */
    boolean isTight() {
        return tableBytes > limits.hotBytes();
    }

    /** Selects the tenants that have used two thirds of their share, or all if the tables have; empty for none. */
    public Optional<IntPredicate> shortOfMemory() {
        return headroom.tables() == Headroom.Fill.LOW ? shares.shortOfMemory() : Optional.of(tenant -> true);
    }

    /** Whether decisions must wait until ids have been evicted. */
    boolean isFull() {
        return tableBytes >= limits.tableBytes();
    }

    /**
     * The number of ids per file, chosen so that unarchived ids use at most a quarter of the free
     * memory.
     */
    int fileRows() {
        long fitting = (limits.tableBytes() - tableBytes) / (4 * ID_BYTES);
        return (int) Math.min(limits.ids().sealed(), Math.max(FILE_ROWS_MIN, fitting));
    }

    /**
     * The reason why a command cannot be admitted, empty if it can.
     *
     * @param hasRows whether the rows may be read
     */
    public <S> Optional<String> refusal(Hosted<S> hosted, Command<S> command, boolean hasRows) {
        Optional<String> why = refusal(hosted.feature().priority(), command.isOpening(), command::chargedTenant);
        return why.filter(any -> !headroom.hasLogRoom()
                || !(hasRows ? isFreeing(command, hosted.decided(), hasReserve(command)) : command.isFreeing()));
    }

    /**
     * Freeing commands may add rows up to a quarter beyond the limit, and beyond their tenant's
     * share.
     */
    private boolean hasReserve(Command<?> command) {
        OptionalInt tenant = shares.exist() ? command.chargedTenant() : OptionalInt.empty();
        return isWithinReserve(lastingBytes, limits.tableBytes())
                && tenant.stream()
                        .mapToObj(pool::ofTenant)
                        .allMatch(share -> isWithinReserve(share.used(), share.limit()));
    }

    private static boolean isWithinReserve(long bytes, long limit) {
        return bytes - limit < limit / 4;
    }

    /** The reason why packed commands cannot be admitted, empty if they can. */
    public Optional<String> refusal(Feature<?> feature, PackedCommands<?> packed) {
        return refusal(feature.priority(), false, packed::chargedTenant);
    }

    /** A tenant beyond its share still moves money, and finishes the payments it has begun. */
    private Optional<String> refusal(Priority priority, boolean isOpening, Supplier<OptionalInt> tenant) {
        Optional<String> why = headroom.shortage(priority, isOpening).map(Headroom.Shortage::detail);
        if (why.isPresent() || !shares.exist() || !(isOpening || priority == Priority.NORMAL)) {
            return why;
        }
        OptionalInt charged = tenant.get();
        return charged.isPresent() ? shares.refusal(charged.getAsInt()) : why;
    }

    /** See {@link Command#isFreeing(Object, boolean)}. A command that throws frees nothing. */
    private static <S> boolean isFreeing(Command<S> command, S state, boolean hasReserve) {
        try {
            return command.isFreeing(state, hasReserve);
        } catch (RuntimeException | Error e) {
            return false;
        }
    }
}
