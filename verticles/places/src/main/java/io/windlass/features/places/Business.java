package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;

/**
 * A business as format 2 stores it; see {@link Profile} for the rest.
 *
 * @param categoryNumber the hash of the category, for the indexes; 0 for none
 * @param hoursNumber the hash of the opening hours and time zone; 0 for none
 */
record Business(Id id, Details details, long categoryNumber, long hoursNumber) {
    static final RecordTable<Id, Business> ROWS = RecordTable.of("businesses", Id.class, Business.class);

    /** Identifies a business. */
    record Id(
            @Tenant int tenant,

            @PartitionKey
            @PartitionKey.Whole
            @Property(value = "The id of the business.", example = "cafe-central", code = "invalid-id")
            String businessId) {
        Route route() {
            return Route.whole(tenant, businessId);
        }
    }

    /** The owner's description of the business. */
    record Details(
            @Property(value = "The display name.", example = "Café Central", min = 1, max = 200)
            String name,

            @Property(value = "The main category, for searches; case-insensitive.", example = "cafe", min = 1, max = 64)
            Optional<String> category,

            @Property(
                    value = "Degrees north of the equator.",
                    example = "48.2104",
                    places = 7,
                    min = -Coordinates.LATITUDE_MAX,
                    max = Coordinates.LATITUDE_MAX,
                    rounded = true)
            long latitude,

            @Property(
                    value = "Degrees east of Greenwich.",
                    example = "16.3654",
                    places = 7,
                    min = -Coordinates.LONGITUDE_MAX,
                    max = Coordinates.LONGITUDE_MAX,
                    rounded = true)
            long longitude,

            @Property(value = "The street address.", example = "Herrengasse 14, Wien", max = 300)
            Optional<String> address,

            @Property(
                    value = "The opening hours in OpenStreetMap syntax.",
                    example = "Mo-Sa 08:00-21:00; Su 10:00-21:00",
                    type = OpeningHoursType.class)
            Optional<String> hours,

            @Property(
                    value = "The time zone of the hours; by default that of the place.",
                    example = "Europe/Vienna",
                    type = TimeZoneType.class)
            Optional<String> timeZone) {

        Details withCategory(String main) {
            return new Details(name, Optional.of(main), latitude, longitude, address, hours, timeZone);
        }

        /** The hours, if they are understood. */
        Optional<OpeningHours> openingHours() {
            return hours.flatMap(text -> OpeningHours.of(text, place()));
        }

        Coordinates place() {
            return new Coordinates((int) latitude, (int) longitude);
        }
    }

    static Business of(Id id, Details details) {
        String zone = details.timeZone().orElseGet(() -> solarOffset(details.longitude()));
        return new Business(
                id,
                details,
                categoryNumber(details.category()),
                details.hours().map(hours -> number(hours + "|" + zone)).orElse(0L));
    }

    /** Hashes a category, ignoring case and surrounding space; returns 0 for none. */
    static long categoryNumber(Optional<String> category) {
        return category.map(words -> number(words.strip().toLowerCase(Locale.ROOT)))
                .orElse(0L);
    }

    /**
     * The first 64 bits of SHA-256, never 0. There are too few distinct texts for collisions to
     * matter.
     */
    private static long number(String text) {
        Id128 hash = Hashes.sha256Of128(text.getBytes(StandardCharsets.UTF_8));
        return hash.high() == 0 ? 1 : hash.high();
    }

    /** One hour per 15 degrees. Released rows have it in their hash; it tells no time. */
    private static String solarOffset(long longitudeUnits) {
        double degrees = (double) longitudeUnits / Coordinates.UNITS_PER_DEGREE;
        return ZoneOffset.ofHours((int) StrictMath.rint(degrees / 15)).getId();
    }
}
