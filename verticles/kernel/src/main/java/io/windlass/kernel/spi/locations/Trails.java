package io.windlass.kernel.spi.locations;

import io.windlass.base.wire.Id128;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stores location histories for some weeks, in separate files. The last second of data may be lost
 * in a crash. Thread-safe and non-blocking.
 */
public interface Trails {
    /** Keeps nothing. */
    Trails NONE = new Trails() {
        @Override
        public void add(Thing thing, Location step) {}

        @Override
        public void erase(Id128 thing, long untilNanos) {}

        @Override
        public void read(
                Id128 thing, long fromNanos, long toNanos, int countMax, Consumer<Optional<List<Location>>> onRead) {
            onRead.accept(Optional.of(List.of()));
        }
    };

    /**
     * A timestamped location.
     *
     * @param timeNanos nanoseconds since 1970
     * @param place as {@link io.windlass.base.geo.Coordinates#packed}
     * @param accuracyMetres the accuracy of the location; 0 if unknown
     */
    record Location(long timeNanos, long place, int accuracyMetres) {}

    /**
     * A tracked object.
     *
     * @param key a hash of {@code tenant} and {@code name}
     * @param tenant the owning tenant
     * @param name its id within the tenant
     */
    record Thing(Id128 key, int tenant, String name) {}

    /** Adds a step of a thing. */
    void add(Thing thing, Location step);

    /**
     * The store from which a thing's steps are read; empty while this node is still fetching them.
     */
    default Optional<Trails> of(Thing thing) {
        return Optional.of(this);
    }

    /** Deletes the steps of a thing up to a time. */
    void erase(Id128 thing, long untilNanos);

    /**
     * Reads the steps of a thing between two times, the oldest first.
     *
     * @param toNanos the exclusive end
     * @param countMax the maximum number of steps; newer ones are omitted
     * @param onRead called once, on any thread, with an empty result if the files cannot be read
     */
    void read(Id128 thing, long fromNanos, long toNanos, int countMax, Consumer<Optional<List<Location>>> onRead);
}
