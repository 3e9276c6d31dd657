package io.windlass.kernel.feature;

import io.windlass.base.wire.Source;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;

/** A feature that works on encoded events. */
public interface FastReplayFeature<S> extends Feature<S> {
    /**
     * Prefetches the rows that its events in a group will change. Rows that the group adds do not exist yet. The result
     * has no meaning.
     */
    long prefetch(EncodedEvents events, S committed);

    /**
     * Applies events of the group that was prefetched last, from {@code from} on, like {@link Event#evolve} but without
     * decoding them. Worth implementing for the event types that dominate a log.
     *
     * @return the first event that has to be decoded, or the size of the group
     */
    int replay(EncodedEvents events, int from, S committed);

    /** The {@link Event#shownType} of an encoded event, whose body need not be read to its end. */
    int shownType(MessageType<Event<S>> type, Source body);
}
