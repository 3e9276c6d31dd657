package io.windlass.edge.request;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The cursors of one list. The list makes and reads only the key; this adds the filters to it on the
 * way out, and restores them on the way in. A key alone is a cursor without filters.
 *
 * <pre>
 *   key | ".q--" | hash of endpoint, path and filters | "." | filters as a query, in base64
 * </pre>
 *
 * <p>Generated clients validate a cursor, so it keeps to the type of its parameter. Where the filters do not fit, it
 * has only their hash, and they must be sent again. Where that does not fit either, as in a number, it is the key
 * alone. A key of log positions takes its filters as a {@link PositionsCursor}.
 *
 * @param index that of the cursor among the endpoint's fields
 */
record ListCursor(Endpoint<?> endpoint, int index) {
    private static final String PARAMETER = "cursor";
    private static final String NEXT = "next_cursor";

    /** The length to which the descriptions of answers limit a text. */
    private static final int CHARS_MAX = 256;

    private static final Pattern FORM = Pattern.compile("(.*)[.]q--([0-9a-f]{1,8})[.]([^.]*)", Pattern.DOTALL);

    private static final Malformed NEEDS_FILTERS = new Malformed(
            FieldType.INVALID_FIELD, PARAMETER, "send this cursor with the path and the filters of its first page");

    /** Empty if the endpoint has no pages. */
    static Optional<ListCursor> of(Endpoint<?> endpoint) {
        int index = endpoint.fields().stream().map(Field::name).toList().indexOf(PARAMETER);
        return index < 0 ? Optional.empty() : Optional.of(new ListCursor(endpoint, index));
    }

    /** The filters of a cursor as a query string; empty if they are damaged. */
    private static String decode(String filters) {
        try {
            return new String(Base64.getUrlDecoder().decode(filters), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }

    /** Replaces the cursor among the raw values by its key and its filters; returns the error, if any. */
    Optional<Malformed> open(Object[] raws) {
        if (!(raws[index] instanceof String cursor)) {
            return Optional.empty();
        }
        if (hasPositions()) {
            return open(PositionsCursor.read(cursor), raws);
        }
        var parts = FORM.matcher(cursor);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<Object> sent = Arrays.asList(raws);
        boolean hasFilters = !parts.group(3).isEmpty();
        String query = hasFilters ? decode(parts.group(3)) : pairs(sent, ListCursor::isFilter);
        if (!(QueryString.read(query) instanceof Read.Good<Map<String, Object>> filters)
                || !parts.group(2).equals(hash(sent, query))) {
            return Optional.of(hasFilters ? NumberKey.FOREIGN : NEEDS_FILTERS);
        }
        for (int i = 0; i < endpoint.fields().size(); i++) {
            Field<?> field = endpoint.fields().get(i);
            if (isFilter(field)) {
                Object kept = filters.value().get(field.name());
                if (raws[i] != null && !isSame(field, raws[i], kept)) {
                    String was = kept == null ? "without " + field.name() : "with " + field.name() + "=" + kept;
                    return Optional.of(new Malformed(
                            FieldType.INVALID_FIELD,
                            field.name(),
                            "the cursor continues a list " + was + ": leave out the filter or the cursor"));
                }
                raws[i] = kept;
            }
        }
        raws[index] = parts.group(1);
        return Optional.empty();
    }

    /** Sent filters win, because programs for 0.3.0 compute a new {@code from} for each page. */
    private Optional<Malformed> open(PositionsCursor cursor, Object[] raws) {
        if (!(QueryString.read(cursor.query()) instanceof Read.Good<Map<String, Object>> filters)) {
            return Optional.of(NumberKey.FOREIGN);
        }
        for (int i = 0; i < endpoint.fields().size(); i++) {
            Field<?> field = endpoint.fields().get(i);
            if (isFilter(field) && raws[i] == null) {
                raws[i] = filters.value().get(field.name());
            }
        }
        raws[index] = cursor.key();
        return Optional.empty();
    }

    private boolean hasPositions() {
        return endpoint.fields().get(index).example().matches(PositionsCursor.KEY);
    }

    private static boolean isSame(Field<?> field, Object sent, Object kept) {
        return kept != null
                && (sent.toString().equals(kept) || field.sought(sent).equals(field.sought(kept)));
    }

    private static boolean isFilter(Field<?> field) {
        return field.place() == Field.Place.QUERY
                && !field.name().equals(PARAMETER)
                && !field.name().equals("limit");
    }

    /** Returns {@code reply} with the filters among {@code raws} in its next cursor. */
    Reply complete(Reply reply, List<Object> raws) {
        return reply.answer() instanceof Answer.Accepted page
                ? new Reply(
                        Answer.done(out -> page.document().write(new Writer(out, this, raws))),
                        reply.positions(),
                        reply.replayed())
                : reply;
    }

    private String text(String key, List<Object> raws) {
        String query = pairs(raws, ListCursor::isFilter);
        boolean needsEscape = FORM.matcher(key).matches();
        if (query.isEmpty() && !needsEscape) {
            return key;
        }
        if (hasPositions()) {
            return query.length() <= CHARS_MAX ? new PositionsCursor(key, query).text() : key;
        }
        String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(query.getBytes(StandardCharsets.UTF_8));
        String hashed = key + ".q--" + hash(raws, query) + ".";
        if (fits(hashed + encoded)) {
            return hashed + encoded;
        }
        return fits(hashed) || needsEscape ? hashed : key;
    }

    private boolean fits(String cursor) {
        return cursor.length() <= CHARS_MAX && endpoint.fields().get(index).read(cursor) instanceof Read.Good<?>;
    }

    /** Detects mistakes only: the caller's rights to the filters are checked on every page. */
    private String hash(List<Object> raws, String query) {
        String path = pairs(raws, field -> field.place() == Field.Place.PATH);
        return Integer.toHexString((endpoint.number() + path + query).hashCode());
    }

    private String pairs(List<Object> raws, Predicate<Field<?>> isWanted) {
        StringBuilder query = new StringBuilder();
        for (int i = 0; i < endpoint.fields().size(); i++) {
            Field<?> field = endpoint.fields().get(i);
            if (raws.get(i) != null && isWanted.test(field)) {
                query.append(field.name())
                        .append('=')
                        .append(URLEncoder.encode(raws.get(i).toString(), StandardCharsets.UTF_8))
                        .append('&');
            }
        }
        return query.toString();
    }

    private record Writer(DocumentWriter out, ListCursor cursor, List<Object> raws) implements ForwardingWriter {
        @Override
        public void text(String name, String value) {
            out.text(name, name.equals(NEXT) ? cursor.text(value, raws) : value);
        }
    }
}
