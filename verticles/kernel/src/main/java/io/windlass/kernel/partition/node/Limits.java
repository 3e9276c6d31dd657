package io.windlass.kernel.partition.node;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.PartMemory;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The bounds of one partition's queues and batches.
 *
 * @param inboxCommands how many commands may wait to be decided
 * @param frameEvents how many events a frame holds at most
 * @param frameBytes how many bytes of events a frame holds before no further command joins it
 * @param framesInFlight how many frames may be decided and not committed
 * @param waitNanos how long a command waits for its answer at most, nanoseconds
 * @param state the bounds of its state
 * @param budget its place in the memory budget of the node
 */
public record Limits(
        int inboxCommands,
        int frameEvents,
        int frameBytes,
        int framesInFlight,
        long waitNanos,
        State state,
        Budget budget) {
    /** The default limits. */
    public static final Limits DEFAULT = new Limits(32_768, 8_192, 1 << 20, 2, 10_000_000_000L, State.DEFAULT);

    /** Limits of a partition outside a memory budget. */
    public Limits(int inboxCommands, int frameEvents, int frameBytes, int framesInFlight, long waitNanos, State state) {
        this(inboxCommands, frameEvents, frameBytes, framesInFlight, waitNanos, state, Budget.none());
    }

    /**
     * The parts of the memory budget that a partition draws from.
     *
     * @param tables the part of its group's tables; empty for a partition that has {@link State#tableBytes} to itself
     * @param commands the part of all waiting commands
     * @param queuedBytes this partition's limit in that part
     * @param cachedBytes the most that it may keep of its newest log, for streams
     * @param elsewhere the room for its tables on the nodes of its other replicas; asked for each command
     * @param overrun the reason why its replica must stop before the heap runs out; asked after each frame
     */
    public record Budget(
            Optional<PartMemory> tables,
            MemoryPool commands,
            long queuedBytes,
            long cachedBytes,
            Supplier<FreeMemory> elsewhere,
            Supplier<Optional<String>> overrun) {
        /** The budget of a replica that never stops for memory. */
        public Budget(
                Optional<PartMemory> tables, MemoryPool commands, long queuedBytes, Supplier<FreeMemory> elsewhere) {
            this(tables, commands, queuedBytes, Long.MAX_VALUE, elsewhere, Optional::empty);
        }

        static Budget none() {
            return new Budget(
                    Optional.empty(),
                    new MemoryPool("commands", Long.MAX_VALUE),
                    Long.MAX_VALUE,
                    () -> FreeMemory.UNLIMITED);
        }
    }

    /** Returns a copy that draws from {@code other}. */
    public Limits within(Budget other) {
        return new Limits(inboxCommands, frameEvents, frameBytes, framesInFlight, waitNanos, state, other);
    }

    /** Returns a copy with another memory limit for the tables. */
    public Limits withTables(long tableBytes) {
        return with(tableBytes, state.keptNanos, state.care);
    }

    /** Returns a copy whose log retains events for {@code nanos}. */
    public Limits keeping(long nanos) {
        return with(state.tableBytes, nanos, state.care);
    }

    /** A copy for a partition that archives or scrubs its sealed segments. */
    public Limits caring(Care care) {
        return with(state.tableBytes, state.keptNanos, care);
    }

    private Limits with(long tableBytes, long keptNanos, Care care) {
        State other = new State(state.snapshotBytes, state.snapshotEvents, tableBytes, state.ids, keptNanos, care);
        return new Limits(inboxCommands, frameEvents, frameBytes, framesInFlight, waitNanos, other, budget);
    }

    /** About how many bytes the waiting commands may hold: 2 KiB each on average. */
    public long inboxBytes() {
        return Math.min(inboxCommands * 2_048L, budget.queuedBytes / 3 * 2);
    }

    /** About how many bytes may be queued for the partition's loop. */
    public long mailboxBytes() {
        return inboxBytes() / 2;
    }

    /**
     * The number of events that commands may look up in the log at once; questions may look up as
     * many.
     */
    public int lookups() {
        return inboxCommands / 4;
    }

    /**
     * Whether another frame may be decided now. While one is in flight, the next must be large
     * enough to justify its own sync: small frames cost more in I/O and CPU than they save in
     * latency.
     */
    public boolean mayDecide(int inFlight, int waiting) {
        return inFlight == 0 || (inFlight < framesInFlight && isLarge(waiting));
    }

    public boolean isLarge(int commands) {
        return commands >= frameEvents / 8;
    }

    /**
     * The number of events that may be decided and not committed; their rows are the pending layer.
     */
    public long pendingEvents() {
        return (long) framesInFlight * frameEvents;
    }

    /** The bytes of events that may be decided and not committed. */
    public long pendingBytes() {
        return (long) framesInFlight * frameBytes;
    }

    /**
     * The bounds of a partition's state.
     *
     * @param snapshotBytes how many bytes of events lie between two snapshots at most
     * @param snapshotEvents how many events lie between two snapshots at most
     * @param tableBytes the memory limit of the tables
     * @param ids the limits for rows that are kept forever
     * @param keptNanos how long events stay in the log, unless a feature says which it needs;
     *     {@link #FOR_EVER} for a log that is never trimmed
     * @param care of its sealed segments
     */
    public record State(long snapshotBytes, long snapshotEvents, long tableBytes, Ids ids, long keptNanos, Care care) {
        /** Unlimited retention, as used for money events. */
        public static final long FOR_EVER = Long.MAX_VALUE;

        /** Limits with which a partition restarts within a few seconds; memory has no bound. */
        public static final State DEFAULT = new State(256L << 20, 2_000_000, Long.MAX_VALUE);

        /** Bounds of a partition that neither archives nor scrubs. */
        public State(long snapshotBytes, long snapshotEvents, long tableBytes, Ids ids, long keptNanos) {
            this(snapshotBytes, snapshotEvents, tableBytes, ids, keptNanos, Care.NONE);
        }

        /** Bounds of a partition whose log is never trimmed. */
        public State(long snapshotBytes, long snapshotEvents, long tableBytes, Ids ids) {
            this(snapshotBytes, snapshotEvents, tableBytes, ids, FOR_EVER);
        }

        /** Uses the default limits for ids. */
        public State(long snapshotBytes, long snapshotEvents, long tableBytes) {
            this(snapshotBytes, snapshotEvents, tableBytes, Ids.DEFAULT);
        }
    }

    /**
     * Limits for rows that are kept forever, such as transaction ids. All but the newest are
     * archived, and snapshots save only the rest, so they stay small however many rows are in
     * memory.
     *
     * @param hot the maximum number of recent rows kept in memory even if archived, so that prompt
     *     retries need no disk read
     * @param sealed the rows per archive file, at least 1; fewer when memory is short
     */
    public record Ids(long hot, int sealed) {
        /** A minute of single requests at their full rate, and files of about 50 MB. */
        public static final Ids DEFAULT = new Ids(1_000_000, 1_000_000);
    }

    /**
     * The care of sealed segments; {@link State#FOR_EVER} turns either part off.
     *
     * @param archiveNanos the age at which a segment moves to the archive; for logs that never end
     * @param scrubNanos the time between two checks of all segments
     */
    public record Care(long archiveNanos, long scrubNanos) {
        /** Segments stay where they are, unread. */
        public static final Care NONE = new Care(State.FOR_EVER, State.FOR_EVER);

        public boolean archives() {
            return archiveNanos != State.FOR_EVER;
        }
    }
}
