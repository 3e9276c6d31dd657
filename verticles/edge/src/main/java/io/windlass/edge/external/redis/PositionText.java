package io.windlass.edge.external.redis;

import io.vertx.redis.client.Response;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Timestamps;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.spi.locations.Trails;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;

/**
 * The Redis format of locations, which other programs may read and write.
 *
 * @param prefix the prefix of all keys
 */
record PositionText(String prefix, Clock clock) {
    private static final int DEGREE_PLACES = 7;
    private static final String LATITUDE = "latitude";
    private static final String LONGITUDE = "longitude";
    private static final String TIME = "updated_at";

    /** The Redis key of {@code thing}; tenants other than 0 get an additional prefix. */
    String key(Trails.Thing thing) {
        String tenant = thing.tenant() == 0 ? "" : "tenant-" + thing.tenant() + ":";
        return tenant + prefix + thing.name();
    }

    /** Renders a location as JSON. */
    String write(Trails.Thing thing, Trails.Location step) {
        Coordinates place = Coordinates.ofPacked(step.place());
        return JsonWriter.write(out -> {
                    out.text("user", thing.name());
                    out.decimal(LATITUDE, place.latitudeUnits(), DEGREE_PLACES);
                    out.decimal(LONGITUDE, place.longitudeUnits(), DEGREE_PLACES);
                    out.text(TIME, Timestamps.format(step.timeNanos()));
                })
                .toString();
    }

    /**
     * Parses a location; empty if invalid. A missing or future timestamp becomes the current time.
     */
    Optional<Trails.Location> read(Response json) {
        if (!(JsonReader.read(json.toBytes()) instanceof Read.Good<Map<String, Object>> good)) {
            return Optional.empty();
        }
        try {
            Map<String, Object> members = good.value();
            Coordinates place = Coordinates.ofDegrees(degrees(members.get(LATITUDE)), degrees(members.get(LONGITUDE)));
            long now = clock.epochNanos();
            Object time = members.get(TIME);
            long nanos = time == null ? now : Math.min(now, nanos(time.toString()));
            return Optional.of(new Trails.Location(nanos, place.packed(), 0));
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException wrong) {
            return Optional.empty();
        }
    }

    private static double degrees(Object value) {
        return value instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    private static long nanos(String time) {
        return Duration.between(Instant.EPOCH, OffsetDateTime.parse(time)).toNanos();
    }
}
