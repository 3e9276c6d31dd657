package io.windlass.kernel.feature;

import io.windlass.base.wire.Source;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;

/** A feature that works on encoded events. */
public interface FastReplayFeature<S> extends Feature<S> {
    /**
     * Prefetches the rows that an event will change. Replay calls it for several events before
     * applying them, so that cache misses overlap; rows that those events add do not exist yet. The
     * result has no meaning.
     *
     * @param type the event's type and version
     * @param body the encoded event, which need not be read to its end
     * @param behind false in the first pass, for the rows that the body names; true in the second,
     *     for the rows that those rows reference
     */
    long touch(MessageType<Event<S>> type, Source body, S committed, boolean behind);

    /**
     * A fast path for replay: applies an event like {@link Event#evolve}, but without allocating
     * it. Returns false, having changed nothing, to fall back to the normal path. Worth
     * implementing for the event type that dominates a log.
     *
     * @param type the event's type and version
     * @param body the encoded event, which need not be read to its end
     */
    boolean replay(MessageType<Event<S>> type, Source body, S committed, Moment moment);

    /** The {@link Event#shownType} of an encoded event, whose body need not be read to its end. */
    int shownType(MessageType<Event<S>> type, Source body);
}
