package io.windlass.kernel.partition;

import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Delivers the notices of committed events to an external system. */
public interface EventSink {
    /** The position of a sink that has to be asked again. */
    long UNKNOWN = -1;

    /**
     * A notice and where it comes from.
     *
     * @param type the name of the event
     */
    record Told(String type, Moment moment, Notice notice) {}

    /** The number under which its position is kept, from 1; never reused. */
    int number();

    /** Whether it takes the business events, under their own names, in place of the notices. */
    default boolean takesBusinessEvents() {
        return false;
    }

    /** Whether it keeps a copy of rows, and so takes the present ones in place of events that have expired. */
    default boolean copiesRows() {
        return false;
    }

    /**
     * Reports the sink's own position in a partition, which may be behind {@code noted} if it lost
     * data. May be called on any thread.
     *
     * @param noted the newest event that it is known to have received
     * @param onKnown called once, on any thread
     */
    default void reached(int partition, long noted, LongConsumer onKnown) {
        onKnown.accept(noted);
    }

    /** Like {@link #reached}, for a sink that tells inherited events apart. It may report {@link #UNKNOWN}. */
    default void resume(Ancestry log, long noted, LongConsumer onKnown) {
        reached(log.partition(), noted, onKnown);
    }

    /**
     * Delivers notices of one partition in order. Called on any thread, with one call in flight per
     * partition.
     *
     * @param onDone called once, on any thread, with true if all notices arrived; otherwise they
     *     are sent again
     */
    void take(List<Told> notices, Consumer<Boolean> onDone);

    /** The sink has received everything that a partition has committed so far. Any thread. */
    default void caughtUp(int partition) {}

    /** Reports the events that wait for the sink in a partition; 0 also if another node leads it. Any thread. */
    default void lags(int partition, long events) {}

    /** Stops the sink. */
    void stop();
}
