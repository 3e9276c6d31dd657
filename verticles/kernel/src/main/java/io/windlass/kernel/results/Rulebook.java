package io.windlass.kernel.results;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.ChangedRow;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Rehearsal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Chooses between today's and the released rules of one state. Used on the partition's loop only. */
public final class Rulebook {
    private static final Unavailable UNHEARD =
            new Unavailable(Unavailable.Reason.STARTING, "the leader has yet to hear that the format has risen");

    private final int system;
    private final Rehearsal tables;
    private final ReleasedRules<?> released;
    private boolean isDeciding;
    private int format = Integer.MAX_VALUE;

    /** The state must take all its tables from {@code tables}; {@code system} is the upper byte of its messages. */
    public Rulebook(int system, Rehearsal tables, ReleasedRules<?> released) {
        this.system = system;
        this.tables = tables;
        this.released = released;
    }

    /** Returns {@code today}, or its replacement while an event of an older format is decided or applied. */
    public <R> R inForce(Class<R> type, R today) {
        return released.replacement(type, format, today);
    }

    /** Whether the present decision may use {@code wanted}. Outside a decision, every format may be read. */
    public boolean writes(int wanted) {
        return format >= wanted;
    }

    /** Decides a command by the rule in force. */
    public <S> Outcome<S> decide(Command<S> command, S state, Moment moment) {
        return this.<S>released()
                .decision(command)
                .filter(any -> !writes(EventWithResults.FORMAT))
                .map(rule -> rule.decide(command, state, moment))
                .orElseGet(() -> command.decide(state, moment));
    }

    /** Runs a decision under today's rules, and adds their results to its events. */
    public <S extends ComputingState> Outcome<S> withResults(S state, Moment moment, Supplier<Outcome<S>> decision) {
        isDeciding = true;
        try {
            Outcome<S> outcome = decision.get();
            return outcome instanceof Outcome.Logged<S> logged
                            && logged.events().stream().anyMatch(ComputedEvent.class::isInstance)
                    ? ifReadable(new Outcome.Logged<>(
                            rehearse(logged.events(), state, moment), logged.fallback(), logged.answer()))
                    : outcome;
        } finally {
            isDeciding = false;
        }
    }

    /** Runs {@code work} under the rules of a format. */
    public <T> T inFormat(int written, Supplier<T> work) {
        int before = format;
        format = written;
        try {
            return work.get();
        } finally {
            format = before;
        }
    }

    /** A new leader may meet rows of a format before it has heard of its raise. */
    private <S> Outcome<S> ifReadable(Outcome.Logged<S> logged) {
        boolean isTooNew = logged.events().stream()
                .anyMatch(event -> event instanceof EventWithResults<?> results
                        && results.rows().stream().anyMatch(row -> !writes(row.format())));
        return isTooNew ? Outcome.answered(UNHEARD) : logged;
    }

    @SuppressWarnings("unchecked") // A state makes events for itself.
    private <S extends ComputingState> List<Event<S>> rehearse(List<Event<S>> events, S state, Moment first) {
        List<Event<S>> complete = new ArrayList<>();
        tables.run(() -> {
            for (Event<S> event : events) {
                List<Rehearsal.Address> written =
                        tables.writesOf(() -> event.evolve(state, first.after(complete.size())));
                complete.add(
                        event instanceof ComputedEvent<S> computed
                                ? new EventWithResults<>(system, computed, changes(written))
                                : event);
            }
            state.foreignEvents(first.after(complete.size())).forEach(event -> complete.add((Event<S>) event));
        });
        return List.copyOf(complete);
    }

    private List<ChangedRow> changes(List<Rehearsal.Address> written) {
        return written.stream()
                .map(row -> ChangedRow.of(tables, row.table(), row.key()))
                .toList();
    }

    <S extends ComputingState> void compute(ComputedEvent<S> event, S state, Moment moment) {
        if (isDeciding) {
            event.compute(state, moment);
            return;
        }
        inFormat(EventWithResults.FORMAT - 1, () -> {
            this.<S>released()
                    .computation(event)
                    .ifPresentOrElse(rule -> rule.compute(event, state, moment), () -> event.compute(state, moment));
            return event;
        });
    }

    void store(ChangedRow row) {
        row.store(tables);
    }

    @SuppressWarnings("unchecked")
    private <S> ReleasedRules<S> released() {
        return (ReleasedRules<S>) released;
    }
}
