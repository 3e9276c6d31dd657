package io.windlass.kernel.query;

import java.util.function.Function;

/**
 * Selects the events that are pushed to one stream. Immutable.
 *
 * @param <S> the state of the feature
 */
public interface EventFilter<S> {
    /** The subject of a stream that is not limited to one. */
    String EVERYTHING = "";

    /** The id whose events the stream gets, or {@link #EVERYTHING}. */
    String subject();

    boolean hasBusinessEvents();

    boolean hasLoggedEvents();

    /** Whether a logged event of this type can give it a row. */
    boolean reads(int type);

    /**
     * Makes the function that prepares events for all streams of the feature, on any thread.
     *
     * @param cacheBytes the memory for its copies of rows that never change
     */
    Function<LoggedEvents.Logged<S>, PushedEvent<S>> preparer(long cacheBytes);
}
