package io.windlass.features.hotel.api;

import io.windlass.kernel.record.Property;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The members that all lists share. */
final class Pages {
    private Pages() {}

    /** The size of a page. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The page size.", example = "100", min = 1, max = 1_000, defaultValue = "100")
    @interface Limit {}

    /** The start of a page. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The next_cursor of the previous page.", example = "a")
    @interface Cursor {}

    /** The start of the next page. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The cursor of the next page.", example = "h1")
    @interface Next {}

    /** The cursor of the last item of a page, if {@code sorted} has more than the page. */
    static <T> Optional<String> next(List<T> sorted, int limit, Function<T, String> cursor) {
        return sorted.size() > limit
                ? Optional.of(cursor.apply(sorted.get(limit - 1)))
                : Optional.empty();
    }
}
