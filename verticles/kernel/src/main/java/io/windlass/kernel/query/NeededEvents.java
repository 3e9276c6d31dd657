package io.windlass.kernel.query;

import io.windlass.kernel.rule.Event;
import io.windlass.kernel.table.Cut;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The events that a feature still reads from the log, as of a cut of its rows. Any other event up
 * to that cut may be deleted, so it must never be needed again. Used on one worker.
 *
 * @param <S> the state of the feature
 */
public interface NeededEvents<S> {
    /** Finds the needed events in a cut, on a worker. */
    @FunctionalInterface
    interface Finder<S> {
        NeededEvents<S> in(Cut cut);
    }

    /** Passes on ranges that cover all needed events, in any order. They may overlap. */
    void forEachRange(Consumer<EventRange> reader);

    /** False only if the event is not needed. */
    boolean contains(Event<S> event, long sequence);

    /**
     * For ageing tables whose rows expire: the first key words of the rows that are still looked
     * up.
     */
    default Map<String, Set<Long>> scopes() {
        return Map.of();
    }
}
