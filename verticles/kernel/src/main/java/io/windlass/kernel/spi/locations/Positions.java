package io.windlass.kernel.spi.locations;

import io.windlass.base.wire.Id128;
import java.util.function.BiConsumer;

/**
 * An external engine that caches the latest location of each tracked thing, for other programs and
 * for a partition's next leader. Thread-safe and non-blocking.
 */
public interface Positions {
    /** The instance to use when no engine is configured. */
    Positions NONE = new NoPositions();

    /**
     * Publishes the location of {@code thing}. While the engine is unreachable, the latest location
     * of each thing is buffered.
     *
     * @param endNanos when the location expires, in nanoseconds since 1970
     */
    void tell(Trails.Thing thing, Trails.Location step, long endNanos);

    /** Removes the location of {@code thing}; buffered like a location. */
    void erase(Trails.Thing thing);

    /** Creates an empty subscription. */
    Following open();

    /** A partition's subscription to location updates. */
    interface Following {
        /** Whether a further subscription can bring a location. */
        default boolean isThere() {
            return true;
        }

        /**
         * Whether {@link #take} will soon pass on the stored location of a thing, if there is one.
         */
        default boolean isLoading(Id128 thing) {
            return false;
        }

        /** Subscribes to the current location of {@code thing} and to its updates. */
        void add(Trails.Thing thing);

        /** Unsubscribes from {@code thing}. */
        void remove(Trails.Thing thing);

        /** Passes the updates received since the last call to {@code reader}, in order. */
        void take(BiConsumer<Trails.Thing, Trails.Location> reader);

        /** Unsubscribes from everything. */
        void close();
    }
}
