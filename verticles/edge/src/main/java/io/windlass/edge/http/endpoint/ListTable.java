package io.windlass.edge.http.endpoint;

import io.windlass.edge.json.OneText;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import java.util.Optional;

/**
 * Renders an endpoint's list as CSV for files, in the same format that clients download.
 *
 * @param shape the shape of the list
 */
public record ListTable(ListedRows.Shape shape) {
    /** The table of an endpoint that answers with pages of a list. */
    public static ListTable of(Endpoint<?> endpoint) {
        return new ListTable(ListedRows.Shape.of(endpoint).orElseThrow());
    }

    /** The header line. */
    public String head() {
        return RowFormat.TABLE.head(shape).toString();
    }

    /** The lines of a page. */
    public String rows(Document page) {
        return RowFormat.TABLE.rows(shape, ListedRows.of(shape, page).rows()).toString();
    }

    /** The cursor of the next page, if there is one. */
    public static Optional<String> next(Document page) {
        return OneText.of(page, "next_cursor");
    }
}
