package io.windlass.features.payment.state;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/**
 * The turning points of a partition's log. After a restore, sequences repeat, so the ids that payments make up get the
 * time too. With format 4, released events follow the revised rules.
 */
public final class Serials {
    static final RecordTable<Integer, Timed> ROWS = RecordTable.of("payment-serials", Integer.class, Timed.class);

    private static final int REVISED = 1;
    private static final int INCARNATION = 2;
    private static final int ALIVE_NANOS = 3;
    private static final int LOST_NANOS = 4;
    private static final int RESTORED_NANOS = 5;

    private final Records<Integer, Timed> rows;

    /** The times between which restores may have lost events. */
    public record Gap(long sinceNanos, long untilNanos) {}

    /** A turning point, at the event {@code since} unless its key names another unit. */
    record Timed(int key, long since) {}

    Serials(TableSource source) {
        this.rows = ROWS.in(source);
    }

    /** The serial of an event, which never changes. */
    public String of(Moment moment) {
        boolean isTimed =
                rows.find(0).filter(row -> row.since < moment.sequence()).isPresent();
        return moment.sequence() + (isTimed ? "-" + Long.toString(moment.timeNanos(), Character.MAX_RADIX) : "");
    }

    /** Makes the first outcome with events after each restore note it. */
    public Outcome<Payments> afterRestore(int incarnation, Outcome<Payments> outcome) {
        return knows(incarnation) ? outcome : behind(new SerialsTimed(new TimeSerials(incarnation)), outcome);
    }

    private boolean knows(int incarnation) {
        return since(INCARNATION).equals(Optional.of((long) incarnation));
    }

    private Optional<Long> since(int key) {
        return rows.find(key).map(Timed::since);
    }

    /** Notes a time up to which a backup with this event lacks nothing. Called by events of format 4 only. */
    public void noteAlive(Moment moment) {
        rows.put(new Timed(ALIVE_NANOS, moment.timeNanos()));
    }

    /** Empty before the first restore. */
    public Optional<Gap> gap() {
        return since(RESTORED_NANOS).map(until -> new Gap(since(LOST_NANOS).orElseThrow(), until));
    }

    private void noteRestore(int incarnation, Moment moment) {
        long now = moment.timeNanos();
        long lost = since(LOST_NANOS).or(() -> since(ALIVE_NANOS)).orElse(0L);
        rows.put(new Timed(0, since(0).orElse(moment.sequence())));
        rows.put(new Timed(INCARNATION, incarnation));
        rows.put(new Timed(LOST_NANOS, lost));
        rows.put(new Timed(RESTORED_NANOS, now));
    }

    /** Whether the rules of format 4 apply. Until then, events change exactly the rows that their release changed. */
    public boolean isRevised() {
        return rows.contains(REVISED);
    }

    /** Whether they applied to the event {@code sequence}. */
    public boolean wasRevised(long sequence) {
        return since(REVISED).filter(first -> first < sequence).isPresent();
    }

    /** Begins the rules of format 4. Called by events only. */
    public void revise(Moment moment) {
        rows.put(new Timed(REVISED, moment.sequence()));
        noteAlive(moment);
    }

    /** Puts {@code first} before the events of an outcome, in the formats that have it. */
    public static Outcome<Payments> behind(Event<Payments> first, Outcome<Payments> outcome) {
        if (!(outcome instanceof Outcome.Logged<Payments> logged)
                || logged.events().contains(first)) {
            return outcome;
        }
        List<Event<Payments>> events = logged.behind(first).events();
        return new Outcome.Logged<>(events, logged.fallback().isEmpty() ? logged.events() : logged.fallback());
    }

    /** Notes a restore, and adds the time to all further serials. */
    @Message(value = 0x0733, format = 4)
    public record TimeSerials(int incarnation) implements PaymentCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.serials.knows(incarnation) ? PaymentCommand.nothing() : Outcome.logged(new SerialsTimed(this));
        }
    }

    /** Further serials have the time. */
    @Message(value = 0x07B7, format = 4)
    public record SerialsTimed(TimeSerials cause) implements PaymentEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.serials.noteRestore(cause.incarnation(), moment);
        }
    }
}
