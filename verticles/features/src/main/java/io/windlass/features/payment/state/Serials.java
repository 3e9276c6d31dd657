package io.windlass.features.payment.state;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;

/**
 * The turning points of a partition's log. After a restore, sequences repeat, so the ids that payments make up get the
 * time too. With format 4, released events follow the revised rules.
 */
public final class Serials {
    static final RecordTable<Integer, Timed> ROWS = RecordTable.of("payment-serials", Integer.class, Timed.class);

    private static final int REVISED = 1;

    private final Records<Integer, Timed> rows;

    /** A turning point, at the event {@code since}. */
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

    /** Makes the first outcome with events in a restored cluster begin the timed serials. */
    public Outcome<Payments> afterRestore(Outcome<Payments> outcome) {
        return rows.contains(0) ? outcome : behind(new SerialsTimed(new TimeSerials()), outcome);
    }

    /** Whether the rules of format 4 apply. Until then, events change exactly the rows that their release changed. */
    public boolean isRevised() {
        return rows.contains(REVISED);
    }

    /** Makes the first outcome with events in format 4 begin the revised rules. */
    public Outcome<Payments> revising(Outcome<Payments> outcome) {
        return isRevised() ? outcome : behind(new RulesRevised(new ReviseRules()), outcome);
    }

    private static Outcome<Payments> behind(Event<Payments> first, Outcome<Payments> outcome) {
        if (!(outcome instanceof Outcome.Logged<Payments> logged)
                || logged.events().contains(first)) {
            return outcome;
        }
        List<Event<Payments>> events = new ArrayList<>(logged.events());
        events.add(0, first);
        return new Outcome.Logged<>(events, logged.fallback().isEmpty() ? logged.events() : logged.fallback());
    }

    /** Adds the time to all further serials. */
    @Message(value = 0x0733, format = 4)
    public record TimeSerials() implements PaymentCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.serials.rows.contains(0) ? PaymentCommand.nothing() : Outcome.logged(new SerialsTimed(this));
        }
    }

    /** Further serials have the time. */
    @Message(value = 0x07B7, format = 4)
    public record SerialsTimed(TimeSerials cause) implements PaymentEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.serials.rows.put(new Timed(0, moment.sequence()));
        }
    }

    /** Begins the rules of format 4. */
    @Message(value = 0x0739, format = 4)
    public record ReviseRules() implements PaymentCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.serials.isRevised() ? PaymentCommand.nothing() : Outcome.logged(new RulesRevised(this));
        }
    }

    /** Further events follow the rules of format 4. */
    @Message(value = 0x07BA, format = 4)
    public record RulesRevised(ReviseRules cause) implements PaymentEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.serials.rows.put(new Timed(REVISED, moment.sequence()));
        }
    }
}
