package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The parameter {@code search} of a list. It reads page after page and keeps the rows that match, so it needs no index,
 * and the partitions serve other requests in between. A list that may have millions of rows also applies the {@link
 * #text} in its partitions, and returns short pages. An instance serves one request.
 */
public final class ListSearch<S> {
    public static final Field<String> FIELD = Field.optionalQuery("search", FieldTypes.words(256), "a");

    private static final int USUAL_LIMIT = 100;
    private static final int STEP_ROWS = 200;

    /** A page ends short after the list has returned so many rows that do not match. */
    private static final int MISSES_MAX = 50_000;

    private final ListReader<S> reader;
    private final Set<String> members;
    private final SearchText text;
    private final int limit;
    private final List<Document> found = new ArrayList<>();
    private int misses;

    private ListSearch(ListReader<S> reader, Set<String> members) {
        this.reader = reader;
        this.members = members;
        this.text = new SearchText(text(reader.request()));
        this.limit = reader.limit(USUAL_LIMIT);
    }

    /** Makes a list searchable by these members of its rows, which are texts or objects of texts. */
    public static <S> Endpoint<S> of(Endpoint<S> list, String... members) {
        return ListReader.extend(
                list,
                FIELD,
                ListReader.result(list),
                reader -> new ListSearch<>(reader, Set.of(members)).read(Optional.empty(), STEP_ROWS));
    }

    /** The text that a request seeks; empty if it wants all rows. */
    public static String text(Request request) {
        return request.find(FIELD).orElse("");
    }

    private Plan.Step<S, Answer> read(Optional<String> cursor, int size) {
        return reader.read(cursor, size).then(page -> {
            int[] hits = IntStream.range(0, page.rows.size())
                    .filter(i -> matches(page.rows.get(i), members::contains))
                    .toArray();
            int room = limit - found.size();
            if (hits.length > room && hits[room] < size) {
                // Only the list can make a cursor, so it has to end a page before the first match too many.
                return read(cursor, hits[room]);
            }
            IntStream.of(hits).forEach(i -> found.add(page.rows.get(i)));
            misses += page.rows.size() - hits.length;
            boolean isOver = found.size() >= limit
                    || misses >= MISSES_MAX
                    || reader.request().isAbandoned();
            return isOver || page.next.isEmpty()
                    ? Plan.done(Answer.done(reader.page(found, page.next)))
                    : read(page.next, STEP_ROWS);
        });
    }

    private boolean matches(Document row, Predicate<String> isSearched) {
        var writer = new PartialWriter() {
            private boolean hasMatch;

            @Override
            public void text(String name, String value) {
                hasMatch |= isSearched.test(name) && text.matches(value);
            }

            @Override
            public void object(String name, Document value) {
                hasMatch |= isSearched.test(name) && matches(value, any -> true);
            }
        };
        row.write(writer);
        return writer.hasMatch;
    }
}
