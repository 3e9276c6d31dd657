package io.windlass.kernel.record;

import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The members that all lists share. A list knows a cursor only as the key of an item; the edge adds
 * the query to it, and takes that off again.
 */
public final class Pages {
    private Pages() {}

    /** The size of a page. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The page size.", example = "100", min = 1, max = 1_000, defaultValue = "100")
    public @interface Limit {}

    /** The start of a page. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The next_cursor of the previous page.", example = "a")
    public @interface Cursor {}

    /** The start of a page of items that have numbers. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The next_cursor of the previous page.", example = "17", max = 18, pattern = "^[0-9]{1,18}$")
    public @interface NumberCursor {}

    /** The answer to a cursor whose order a split has changed. */
    public static final Malformed SPLIT_SINCE = new Malformed(
            FieldType.INVALID_FIELD,
            "cursor",
            "the partitions were split since this cursor was made: begin the list again");

    /** The start of the next page. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(value = "The cursor of the next page; null on the last page.", example = "h1")
    public @interface Next {}

    /** The cursor of the last item of a page, if {@code sorted} has more than the page. */
    public static <T> Optional<String> next(List<T> sorted, int limit, Function<T, String> cursor) {
        return sorted.size() > limit ? Optional.of(cursor.apply(sorted.get(limit - 1))) : Optional.empty();
    }

    /**
     * The items with the lowest ids after {@code cursor}, sorted: those of the page, and one more.
     *
     * @param all passes every item to its argument, in any order
     */
    public static <T> List<T> first(
            Consumer<Consumer<T>> all,
            Function<T, String> id,
            Optional<String> prefix,
            Optional<String> cursor,
            int limit) {
        TreeMap<String, T> first = new TreeMap<>();
        all.accept(item -> {
            String key = id.apply(item);
            if (key.startsWith(prefix.orElse("")) && key.compareTo(cursor.orElse("")) > 0) {
                first.put(key, item);
            }
            if (first.size() > limit + 1) {
                first.pollLastEntry();
            }
        });
        return List.copyOf(first.values());
    }

    /** The items of all partitions, sorted by id. */
    public static <T> List<T> joined(List<List<T>> parts, Function<T, String> id) {
        return parts.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(id))
                .toList();
    }

    /** Writes the cursor of the next page. */
    public static void write(DocumentWriter out, Optional<String> next) {
        next.ifPresentOrElse(key -> out.text("next_cursor", key), () -> out.absent("next_cursor"));
    }
}
