package io.windlass.kernel.query;

import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Random access to the committed events in a partition's log. Used by one {@link Finding.Trace}
 * while it runs, on a worker that may wait for the disk.
 *
 * @param <S> the state of the feature
 */
public interface LoggedEvents<S> {
    /** The position of the newest event at the time the question was asked. */
    Moment newest();

    /** The partitions that have written this log. */
    default Ancestry ancestry() {
        return Ancestry.none(newest().partition());
    }

    /** The sequence of the oldest event that retention has kept. */
    default long oldest() {
        return 1;
    }

    /**
     * Like {@link #readOn}, for the business events of all features.
     */
    default long readFacts(long sequence, int max, IntPredicate isSkipped, Consumer<Facts<S>> reader) {
        return readOn(
                sequence,
                max,
                isSkipped,
                one -> reader.accept(
                        new Facts<>(one.moment(), state -> one.event().businessEvents(state, one.moment()))));
    }

    /**
     * The business events of one logged event.
     *
     * @param events makes them from the committed rows, on the partition's loop
     */
    record Facts<S>(Moment moment, Function<S, List<BusinessEvent>> events) {}

    /**
     * Reads the event at {@code sequence}.
     *
     * @param sequence from 1 to that of the newest event
     * @return empty if the event is another feature's
     */
    Optional<Logged<S>> at(long sequence);

    /** The position and time of the event at {@code sequence}. */
    Moment moment(long sequence);

    /** The sequence itself, or that of the last event before it if a restore has skipped it. */
    default long floor(long sequence) {
        return sequence;
    }

    /** The sequence of the last event at or before {@code timeNanos}; 0 if there is none. */
    long until(long timeNanos);

    /**
     * Reads events in order from {@code sequence}, at most to the end of its frame. Before the
     * start of a trimmed log it finds only {@link NeededEvents}.
     *
     * @param max the maximum number of events, not counting skipped ones
     * @param isSkipped selects by type number the events to skip without decoding
     * @param reader receives the other events
     * @return the sequence at which to continue
     */
    long readOn(long sequence, int max, IntPredicate isSkipped, Consumer<Logged<S>> reader);

    /**
     * Finds an event where it lies in memory or in a mapped file, without reading its neighbours.
     *
     * @return empty if it has to be read with {@link #readOn}
     */
    default Optional<BorrowedEvent> borrow(long sequence) {
        return Optional.empty();
    }

    /** The rows of a table in the newest snapshot up to {@code sequence} that the node has kept. */
    default <R> Optional<SnapshotRows<R>> snapshot(RowType<R> table, long sequence) {
        return Optional.empty();
    }

    /** Makes a command from events, on the worker. */
    @FunctionalInterface
    interface Maker<S> {
        Command<S> make(LoggedEvents<S> log);
    }

    /**
     * An event that was read.
     *
     * @param name the name of its type
     * @param event the event as it is {@linkplain Event#asShown shown}
     * @param stored the event as the log has it
     * @param moment its position and time
     */
    record Logged<S>(String name, Event<S> event, Event<S> stored, Moment moment) {}
}
