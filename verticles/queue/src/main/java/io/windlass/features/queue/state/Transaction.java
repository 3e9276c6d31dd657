package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A transactional id with its newest transaction, in the log that coordinates it.
 *
 * <pre>
 *   EMPTY --extend--> ONGOING --end--> COMMITTED or ABORTED --extend--> ONGOING
 * </pre>
 *
 * @param session the producer that has the id; all earlier ones are fenced
 * @param earlier the session that asked for this one, so that it can ask again
 * @param serial the number of the transaction
 * @param logs those that it is open in, by their {@link #place}. Once it has ended, those that
 *     still lack its markers
 * @param dueAtNanos the time-out of an ongoing transaction, else the expiry of the id; 0 while
 *     markers are missing
 */
public record Transaction(
        Id id,
        Session session,
        Session earlier,
        int timeoutMillis,
        long serial,
        Phase phase,
        @Property(value = "The logs.", max = 1_024) List<Integer> logs,
        long beganAtNanos,
        long dueAtNanos) {
    static final RecordTable<Id, Transaction> ROWS = RecordTable.of("transactional-ids", Id.class, Transaction.class);

    /** An unused id is forgotten after seven days, as in Kafka. */
    public static final long IDLE_NANOS = 7 * 86_400_000_000_000L;

    private static final int ADDED = Lineage.PARTITIONS_MAX;

    /** A founded log counts from the coordinator, in a circle. An added one comes after all those, by its index. */
    public static int place(int log, int coordinator, int founded) {
        return log < founded ? Math.floorMod(log - coordinator, founded) : ADDED + log;
    }

    /** The route to the log with a {@link #place}. */
    public Route route(int place) {
        return place < ADDED ? id.route().shifted(place) : Route.at(place - ADDED);
    }

    /** Identifies a transactional id. */
    public record Id(@Tenant int tenant, String name) {
        /** The route to the coordinator. */
        public Route route() {
            return Route.of(tenant, name);
        }
    }

    /** A producer id with an epoch. */
    public record Session(long producer, int epoch) {
        public static final Session NONE = new Session(-1, -1);

        public Session next() {
            return new Session(producer, epoch + 1);
        }
    }

    /** The phases of a transaction. */
    public enum Phase implements StoredCode {
        /** The session has begun none. */
        @Code(1)
        EMPTY,
        /** It takes messages and offsets. */
        @Code(2)
        ONGOING,
        /** It has been committed. */
        @Code(3)
        COMMITTED,
        /** It has been aborted. */
        @Code(4)
        ABORTED
    }

    /** An id that no producer has had. */
    public static Transaction unused(Id id) {
        return new Transaction(id, Session.NONE, Session.NONE, 0, 0, Phase.EMPTY, List.of(), 0, 0);
    }

    /** Whether it has ended, and some log does not know that yet. */
    public boolean isEnding() {
        return phase != Phase.ONGOING && !logs.isEmpty();
    }

    /** Whether no log has an open transaction of this id. */
    public boolean isFinished() {
        return phase != Phase.ONGOING && logs.isEmpty();
    }

    /** Returns a copy for another session, which has asked as {@code asker}. */
    public Transaction with(Session other, Session asker, int otherTimeoutMillis) {
        return new Transaction(id, other, asker, otherTimeoutMillis, serial, phase, logs, beganAtNanos, dueAtNanos);
    }

    /** Returns a copy that is ongoing, also in the logs {@code more}. */
    public Transaction extended(List<Integer> more, long nowNanos) {
        List<Integer> all =
                Stream.concat(logs.stream(), more.stream()).distinct().sorted().toList();
        return phase == Phase.ONGOING
                ? new Transaction(id, session, earlier, timeoutMillis, serial, phase, all, beganAtNanos, dueAtNanos)
                : new Transaction(
                        id,
                        session,
                        earlier,
                        timeoutMillis,
                        serial + 1,
                        Phase.ONGOING,
                        all,
                        nowNanos,
                        nowNanos + BatchLocation.nanos(timeoutMillis));
    }

    /** Returns a copy that is not ongoing, and whose markers the logs {@code marked} have. */
    public Transaction ended(Phase outcome, List<Integer> marked, long nowNanos) {
        List<Integer> left = logs.stream().filter(log -> !marked.contains(log)).toList();
        return new Transaction(
                id,
                session,
                earlier,
                timeoutMillis,
                serial,
                outcome,
                left,
                beganAtNanos,
                left.isEmpty() ? nowNanos + IDLE_NANOS : 0);
    }

    /** Kafka's name for its state. */
    public String told() {
        return switch (phase) {
            case EMPTY -> "Empty";
            case ONGOING -> "Ongoing";
            case COMMITTED -> isEnding() ? "PrepareCommit" : "CompleteCommit";
            case ABORTED -> isEnding() ? "PrepareAbort" : "CompleteAbort";
        };
    }
}
