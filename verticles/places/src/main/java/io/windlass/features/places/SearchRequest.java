package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Optional;

/** The parameters of searches. */
final class SearchRequest {
    private SearchRequest() {}

    @Property(
            value = "Degrees north of the equator.",
            example = "48.21",
            places = 7,
            min = -Coordinates.LATITUDE_MAX,
            max = Coordinates.LATITUDE_MAX,
            rounded = true)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Latitude {}

    @Property(
            value = "Degrees east of Greenwich.",
            example = "16.37",
            places = 7,
            min = -Coordinates.LONGITUDE_MAX,
            max = Coordinates.LONGITUDE_MAX,
            rounded = true)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Longitude {}

    @Property(value = "Only businesses in this category.", example = "cafe", min = 1, max = 64)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Category {}

    @Property(
            value = "Only businesses whose name contains these words; ignores case and accents.",
            example = "central",
            min = 1,
            max = 200)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Name {}

    /** The parameters that all searches have. */
    record Options(
            @Tenant int tenant,
            @Category Optional<String> category,
            @Name Optional<String> name,

            @Property(value = "Only businesses that are known to be open now.", defaultValue = "false")
            boolean openNow,

            @Property(value = "Whether each result has the member opening.", defaultValue = "false")
            boolean withOpening,

            @Property(value = "The index to use.", defaultValue = "quadtree")
            IndexKind index) {}

    /** The page to return. */
    record Paging(
            @Pages.Limit int limit,

            @Property(value = "The next_cursor of the previous page.", example = "PgAAAAAAAABjYWZl", max = 400)
            Optional<String> cursor) {}

    /** The businesses in a circle. */
    record Nearby(
            @Latitude long latitude,
            @Longitude long longitude,

            @Property(value = "The radius in metres.", example = "5000", min = 1, max = 20_000, defaultValue = "5000")
            int radius,

            Options options,
            Paging paging,

            @Property(value = "Whether to list the visited cells.", defaultValue = "false")
            boolean explain) {}

    /** The {@code k} nearest businesses at any distance. */
    record Nearest(
            @Latitude long latitude,
            @Longitude long longitude,

            @Property(value = "The number of results.", example = "10", min = 1, max = 1_000, defaultValue = "10")
            int k,

            Options options) {}

    /** The businesses in a rectangle. */
    record Within(
            @Property(
                    value = "The edges in degrees: west,south,east,north.",
                    example = "16.3,48.1,16.4,48.3",
                    type = BoundsType.class)
            String bbox,

            Options options,
            Paging paging,

            @Property(value = "Whether to list the visited cells.", defaultValue = "false")
            boolean explain) {}

    /** All businesses. */
    record All(
            @Tenant int tenant,
            @Category Optional<String> category,
            @Name Optional<String> name,
            Paging paging) {}
}
