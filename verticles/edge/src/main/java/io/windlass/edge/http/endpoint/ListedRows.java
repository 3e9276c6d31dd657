package io.windlass.edge.http.endpoint;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Extracts the rows and the next cursor from a page of a list. */
public final class ListedRows implements PartialWriter {
    /** The member with the log positions up to which events have been delivered. */
    static final String CUT = "cut";

    private static final String CURSOR = "next_cursor";

    private final String list;
    private List<? extends Document> rows = List.of();
    private final Map<String, String> texts = new HashMap<>();
    private boolean isWaiting;

    private ListedRows(String list) {
        this.list = list;
    }

    /**
     * The shape of an endpoint's list.
     *
     * @param name the member that holds the rows
     * @param columns the members of a row
     * @param mediaType the default media type
     */
    public record Shape(String name, List<String> columns, String mediaType) {
        /** Returns the shape for a paginated list or a list of places; else empty. */
        static Optional<Shape> of(Endpoint<?> endpoint) {
            boolean isRead = endpoint.verb() instanceof Verb.Ask<?>
                    || (endpoint.verb() instanceof Verb.Run<?> && endpoint.method() == Endpoint.Method.GET);
            if (!isRead || !(endpoint.verb() instanceof Verb.Single<?> ask)) {
                return Optional.empty();
            }
            boolean isPaginated = columns(ask.result()).contains(CURSOR);
            return ask.result().members().stream()
                    .filter(member -> member.shape() instanceof Result.Many)
                    .findFirst()
                    .map(member -> new Shape(
                            member.name(),
                            columns(((Result.Many) member.shape()).item()),
                            ask.result().mediaType()))
                    .filter(shape -> isPaginated || shape.columns.containsAll(PointFeature.AXES));
        }

        private static List<String> columns(Result row) {
            return row.members().stream().map(Result.Member::name).toList();
        }
    }

    static ListedRows of(Shape shape, Document page) {
        ListedRows rows = new ListedRows(shape.name);
        page.write(rows);
        return rows;
    }

    /** The cut at which the events of the page end. */
    public String cut() {
        return texts.get(CUT);
    }

    public List<? extends Document> rows() {
        return rows;
    }

    /** The cursor of the next page, if there is one. */
    public Optional<String> cursor() {
        return Optional.ofNullable(texts.get(CURSOR));
    }

    /** Whether the caller's right to later events is still open, so that each page has to check it. */
    boolean isWaiting() {
        return isWaiting;
    }

    @Override
    public void flag(String name, boolean value) {
        isWaiting |= value && name.equals("waiting");
    }

    @Override
    public void text(String name, String value) {
        texts.put(name, value);
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        if (name.equals(list)) {
            rows = values;
        }
    }
}
