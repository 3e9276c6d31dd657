package io.windlass.features.friends.state;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * A user's location at a point in time.
 *
 * @param user the user's id
 * @param place the coordinates
 * @param timeNanos the time in epoch nanoseconds
 */
public record Sighting(String user, Coordinates place, long timeNanos) {
    /** The number of coarse cells from pole to pole, as in a 5-character geohash. */
    private static final int CELLS = 1 << 12;

    private static final long HALF_MERIDIAN = (long) Coordinates.LATITUDE_MAX * Coordinates.UNITS_PER_DEGREE;
    private static final long HALF_CIRCLE = (long) Coordinates.LONGITUDE_MAX * Coordinates.UNITS_PER_DEGREE;

    /** Returns a copy snapped to the centre of its 4.9 km cell. */
    public Sighting coarse() {
        int latitude = middle(place.latitudeUnits(), HALF_MERIDIAN, CELLS);
        int longitude = middle(place.longitudeUnits(), HALF_CIRCLE, 2 * CELLS);
        return new Sighting(user, new Coordinates(latitude, longitude), timeNanos);
    }

    public void write(Sink sink) {
        sink.text(user).u64(place.packed()).u64(timeNanos);
    }

    public static Sighting read(Source source) {
        return new Sighting(source.text(), Coordinates.ofPacked(source.u64()), source.u64());
    }

    private static int middle(int units, long half, int cells) {
        long cell = Math.min(cells - 1, (units + half) * cells / (2 * half));
        return (int) ((2 * cell + 1) * half / cells - half);
    }
}
