package io.windlass.server.simulation.harness;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.RaftJournal;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.util.EnumSet;
import java.util.Set;

/**
 * The parameters of a run, drawn from its seed.
 *
 * @param partitions how many partitions the node has
 * @param first sizes of the first partition's log and its interval of snapshot positions
 * @param limits bounds of a partition
 * @param firstPartBytes how much of a new segment has its space at once
 * @param clients how many clients there are
 * @param callsPerClient how much each of them does
 * @param accounts how many accounts of a currency they share in a partition
 * @param thinkNanos how long a client waits between two calls at most
 * @param loopDelayNanos how long a task waits for its loop at most
 * @param drift how many microseconds a node's clock gains in a second
 * @param faultNanos how long accidents happen
 * @param incidents how many accidents there are
 * @param kinds which accidents there are: a seed leaves some kinds out (swarm testing)
 */
public record Drawn(
        int partitions,
        RaftSettings first,
        Limits limits,
        long firstPartBytes,
        int clients,
        int callsPerClient,
        int accounts,
        long thinkNanos,
        long loopDelayNanos,
        int drift,
        long faultNanos,
        int incidents,
        Set<FaultKind> kinds) {
    private static final int SEGMENT_BYTES_MIN = 8 << 10;

    /** The retention of logs that are trimmed. */
    private static final long KEPT_NANOS = 100 * Scheduler.MILLI;

    private static final int PARTITIONS_MAX = 3;

    /** One seed in this many has a client with {@code Deals}. */
    public static final int DEALS_EVERY = 6;

    /** Room for the largest command here, beside others. */
    private static final int FRAME_BYTES_MIN = 1 << 10;

    /** The number of full frames that still fit when a node reports a full disk. */
    private static final int FRAMES_IN_FLIGHT_MAX = 3;

    /**
     * The number of {@link Guests} rounds, in every third seed. It is derived from the seed without
     * a draw, so that other seeds keep their runs.
     */
    public int rounds() {
        return loopDelayNanos / 1_000 % 3 == 0 ? 3 * callsPerClient : 0;
    }

    /** A copy with several partitions, for clients that use all of them. */
    public Drawn across() {
        return with(Math.max(2, partitions), limits);
    }

    /** A copy with one or two clients, few accounts and no {@link #rounds}, whose runs are short. */
    public Drawn brief() {
        return new Drawn(
                partitions,
                first,
                limits,
                firstPartBytes,
                clients / 4 + 1,
                15 + callsPerClient / 2,
                Math.min(accounts, 3),
                thinkNanos / 4,
                loopDelayNanos + (rounds() > 0 ? 1_000 : 0),
                drift,
                faultNanos / 2,
                incidents / 2,
                kinds);
    }

    /** A copy with {@code count} partitions. */
    public Drawn startingWith(int count) {
        return with(count, limits);
    }

    /** A copy with trimmed logs in every third seed; makes no draw. */
    public Drawn ending() {
        boolean ends = loopDelayNanos / 1_000 % 3 == 1;
        return ends ? with(partitions, limits.keeping(KEPT_NANOS)) : this;
    }

    /** A copy with trimmed logs, and with clients that fill many small segments. */
    public Drawn endingSoon() {
        Limits.State state = new Limits.State(FRAME_BYTES_MIN, 10, Long.MAX_VALUE, IDS, KEPT_NANOS);
        return withSegments(FRAME_BYTES_MIN * 4, state, 500 / clients);
    }

    /** A copy with tiny segments, which are scrubbed constantly and archived early. */
    public Drawn archiving() {
        Limits.Care care = new Limits.Care(faultNanos / 3, Scheduler.SECOND);
        return withSegments(FRAME_BYTES_MIN * 5 / 4, limits.caring(care).state(), callsPerClient);
    }

    private Drawn withSegments(int bytes, Limits.State state, int calls) {
        int frame = FRAME_BYTES_MIN;
        LogSettings log = new LogSettings("partitions/1", 1, bytes, frame, frame * 2);
        return new Drawn(
                1,
                new RaftSettings(first.node(), first.nodes(), log, first.snapshotInterval()),
                new Limits(
                        limits.inboxCommands(),
                        limits.frameEvents(),
                        frame / 2,
                        limits.framesInFlight(),
                        limits.waitNanos(),
                        state),
                bytes,
                clients,
                calls,
                accounts,
                faultNanos / calls / 2,
                loopDelayNanos,
                drift,
                faultNanos,
                incidents,
                kinds);
    }

    private Drawn with(int count, Limits others) {
        return with(count, first, others);
    }

    /** A copy whose frames hold the largest step of a group, as those of real nodes do. */
    public Drawn fittingGroups() {
        return withFrames(2 * FRAME_BYTES_MIN);
    }

    /** A copy whose frames hold at least {@code bytes}. */
    public Drawn withFrames(int bytes) {
        LogSettings old = first.log();
        int frame = Math.max(old.frameBytesMax(), bytes);
        LogSettings log = new LogSettings(
                old.directory(), old.partition(), old.segmentBytes(), frame, Math.max(frame, old.unsyncedBytesMax()));
        return with(partitions, new RaftSettings(first.node(), first.nodes(), log, first.snapshotInterval()), limits);
    }

    private Drawn with(int count, RaftSettings settings, Limits others) {
        return new Drawn(
                count,
                settings,
                others,
                firstPartBytes,
                clients,
                callsPerClient,
                accounts,
                thinkNanos,
                loopDelayNanos,
                drift,
                faultNanos,
                incidents,
                kinds);
    }

    /**
     * Whether a seed has a client with {@code Deals}. Makes no draw, so that other seeds keep their
     * runs.
     */
    public static boolean hasDeals(long seed) {
        return seed % DEALS_EVERY == 0;
    }

    /** The settings of a partition's replica; numbers count from 1. */
    RaftSettings raft(int partition) {
        LogSettings log = first.log();
        return new RaftSettings(
                first.node(),
                first.nodes(),
                new LogSettings(
                        "partitions/" + partition,
                        partition,
                        log.segmentBytes(),
                        log.frameBytesMax(),
                        log.unsyncedBytesMax()),
                first.snapshotInterval());
    }

    /** A journal that fills within a few dozen rounds, and leaves larger frames to their segments; makes no draw. */
    RaftJournal.Settings journal() {
        return new RaftJournal.Settings("money", 512, Math.max(32, first.log().frameBytesMax() / 512 * 8));
    }

    /** A copy for the named node, with a clock of its own. */
    public Drawn on(String node, int clockDrift) {
        return new Drawn(
                partitions,
                new RaftSettings(node, first.nodes(), first.log(), first.snapshotInterval()),
                limits,
                firstPartBytes,
                clients,
                callsPerClient,
                accounts,
                thinkNanos,
                loopDelayNanos,
                clockDrift,
                faultNanos,
                incidents,
                kinds);
    }

    /** Keeps so few ids in memory that every run also reads archived ones. */
    private static final Limits.Ids IDS = new Limits.Ids(50, 20);

    @SuppressWarnings("DistinctVarargsChecker")
    public static Drawn of(Chance chance) {
        int segment = SEGMENT_BYTES_MIN << Math.min(chance.between(0, 7), chance.between(0, 7));
        int frame = Math.max(FRAME_BYTES_MIN, segment >> chance.between(2, 6));
        LogSettings log = new LogSettings("partitions/1", 1, segment, frame, frame * chance.between(1, 4));
        Limits limits = new Limits(
                chance.between(4, 64),
                chance.between(1, 50),
                frame / 2,
                chance.between(1, FRAMES_IN_FLIGHT_MAX),
                chance.between(1, 10) * Scheduler.SECOND,
                new Limits.State(
                        segment / 4, Math.min(chance.between(3, 120), chance.between(3, 120)), Long.MAX_VALUE, IDS));
        Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        for (FaultKind kind : FaultKind.values()) {
            if (chance.percent(60)) {
                kinds.add(kind);
            }
        }
        return new Drawn(
                chance.percent(60) ? 1 : chance.between(2, PARTITIONS_MAX),
                RaftSettings.alone("node", log, chance.between(5, 50)),
                limits,
                segment / chance.between(1, 8),
                chance.between(2, 6),
                chance.between(10, 80),
                chance.between(3, 12),
                chance.between(1, 200) * Scheduler.MILLI,
                chance.between(1, 4_000) * 1_000L,
                0,
                chance.between(2, 10) * Scheduler.SECOND,
                kinds.isEmpty() ? 0 : chance.between(1, 8),
                kinds);
    }
}
