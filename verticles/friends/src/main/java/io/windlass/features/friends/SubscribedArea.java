package io.windlass.features.friends;

import io.windlass.base.geo.Centre;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * The circular area that a client subscribes to. Its radius is 25% larger than the client's, so
 * small moves need no new subscription.
 */
final class SubscribedArea {
    private static final double WIDER = 1.25;

    private final Coordinates middle;
    private final double metres;
    private final Centre centre;

    /**
     * Creates a circle.
     *
     * @param middle the client's location when it subscribed
     * @param metres the radius
     */
    SubscribedArea(Coordinates middle, double metres) {
        this.middle = middle;
        this.metres = metres;
        this.centre = new Centre(middle);
    }

    /**
     * Returns the area for a client at {@code place} that shows friends within {@code
     * radiusMetres}.
     */
    static SubscribedArea of(Coordinates place, double radiusMetres) {
        return new SubscribedArea(place, radiusMetres * WIDER);
    }

    /** Whether a place is in the circle. */
    boolean has(Coordinates place) {
        return centre.metresTo(place) <= metres;
    }

    /**
     * Whether this area contains the circle of {@code radiusMetres} around {@code place}, with a
     * margin.
     */
    boolean covers(Coordinates place, double radiusMetres) {
        return centre.metresTo(place) + radiusMetres <= metres - (WIDER - 1) / 2 * radiusMetres;
    }

    void write(Sink sink) {
        sink.u64(middle.packed()).u64(Double.doubleToLongBits(metres));
    }

    static SubscribedArea read(Source source) {
        Coordinates middle = Coordinates.ofPacked(source.u64());
        return new SubscribedArea(middle, Double.longBitsToDouble(source.u64()));
    }
}
