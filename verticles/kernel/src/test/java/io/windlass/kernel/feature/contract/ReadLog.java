package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Forks;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The committed part of a run's log as questions read it.
 *
 * @param run the run that owns the log
 * @param newest its newest committed event
 */
record ReadLog<S>(LiveRun<S> run, Moment newest) implements LoggedEvents<S> {
    /** Reads the events that a finding asks for. */
    Supplier<Finding<S>> read(Finding<S> finding, S committed) {
        if (finding instanceof Finding.Traced<S> traced) {
            var rest = traced.trace().read(this);
            return () -> rest.apply(committed);
        }
        Finding.Logged<S> logged = (Finding.Logged<S>) finding;
        Logged<S> found = at(logged.sequence()).orElseThrow();
        return () -> logged.reader().read(committed, found.event(), found.moment());
    }

    @Override
    public Optional<Logged<S>> at(long sequence) {
        assertTrue(
                sequence >= 1 && sequence <= newest.sequence(),
                () -> "a question reads what is not committed: " + sequence);
        run.reads++;
        LiveRun.Entry entry = run.log().get((int) sequence - 1);
        if (entry.type() == SplitRuns.FOREIGN) {
            return Optional.empty();
        }
        Event<S> stored = run.event(entry);
        Event<S> shown = stored.asShown();
        return Optional.of(new Logged<>(
                new Messages<>(run.feature()).eventType(shown.type()).name(), shown, stored, entry.moment()));
    }

    @Override
    public Moment moment(long sequence) {
        return run.log().get((int) sequence - 1).moment();
    }

    @Override
    public long readOn(long sequence, int max, IntPredicate isSkipped, Consumer<Logged<S>> reader) {
        LiveRun.Entry entry = run.log().get((int) sequence - 1);
        if (entry.type() != SplitRuns.FOREIGN
                && !isSkipped.test(run.event(entry).shownType())) {
            at(sequence).ifPresent(reader);
        } else {
            run.reads++;
        }
        return sequence + 1;
    }

    @Override
    public long until(long timeNanos) {
        List<LiveRun.Entry> log = run.log();
        long sequence = newest.sequence();
        while (sequence > 0 && log.get((int) sequence - 1).moment().timeNanos() > timeNanos) {
            sequence--;
        }
        return sequence;
    }

    @Override
    public Ancestry ancestry() {
        return new Forks(run.tables().committed()).ancestry(newest.partition());
    }
}
