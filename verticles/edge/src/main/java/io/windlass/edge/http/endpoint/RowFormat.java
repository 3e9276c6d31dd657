package io.windlass.edge.http.endpoint;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.json.OneText;
import io.windlass.kernel.answer.Document;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The formats for streaming the rows of a list without the page envelope. */
enum RowFormat {
    /** One JSON object in each line. */
    LINES("application/x-ndjson", "") {
        @Override
        void write(ListedRows.Shape shape, List<? extends Document> rows, Buffer out) {
            JsonWriter.writeAll(out, rows, row -> "", "\n");
        }
    },
    /** Comma-separated values with a header line (RFC 4180). */
    TABLE("text/csv", "; charset=utf-8; header=present") {
        @Override
        Buffer head(ListedRows.Shape shape) {
            return line(shape.columns());
        }

        @Override
        void write(ListedRows.Shape shape, List<? extends Document> rows, Buffer out) {
            rows.forEach(row -> out.appendBuffer(line(TableCells.of(shape.columns(), row))));
        }

        private static Buffer line(List<String> cells) {
            return Buffer.buffer(cells.stream().map(TableCells::quoted).collect(Collectors.joining(",")) + "\r\n");
        }
    },
    /** A GeoJSON collection of points (RFC 7946). */
    FEATURES("application/geo+json", "") {
        @Override
        Buffer head(ListedRows.Shape shape) {
            return Buffer.buffer("{\"type\":\"FeatureCollection\",\"features\":[");
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        void write(ListedRows.Shape shape, List<? extends Document> rows, Buffer out) {
            List<Document> features = rows.stream().map(PointFeature::of).toList();
            JsonWriter.writeAll(out, features, row -> row == features.get(0) ? "" : ",", "");
        }

        @Override
        String between() {
            return ",";
        }

        @Override
        String tail() {
            return "]}";
        }
    },

    /** The {@code text} member of each row, verbatim. */
    TEXT("text/plain", "; charset=utf-8") {
        @Override
        void write(ListedRows.Shape shape, List<? extends Document> rows, Buffer out) {
            rows.forEach(row -> out.appendString(OneText.of(row, "text").orElseThrow()));
        }
    },
    /** Server-sent events, which continue with new rows. */
    EVENTS(EventStream.MEDIA_TYPE, "") {
        @Override
        void write(ListedRows.Shape shape, List<? extends Document> rows, Buffer out) {
            EventStream.render(out, rows, row -> OneText.of(row, ListedRows.CUT).orElseThrow());
        }
    };

    static final int USUAL_ROW_BYTES = 640;
    private static final String JSON = "application/json";

    private final String name;
    private final String mediaType;

    RowFormat(String name, String parameters) {
        this.name = name;
        this.mediaType = name + parameters;
    }

    /** The bytes before the first row. */
    Buffer head(ListedRows.Shape shape) {
        return Buffer.buffer(0);
    }

    /** The text between the rows of two pages. */
    String between() {
        return "";
    }

    /** The text after the last row. */
    String tail() {
        return "";
    }

    /** Appends {@code rows} to {@code out}, each with its terminator. */
    abstract void write(ListedRows.Shape shape, List<? extends Document> rows, Buffer out);

    Buffer rows(ListedRows.Shape shape, List<? extends Document> rows) {
        Buffer all = Buffer.buffer(rows.size() * USUAL_ROW_BYTES);
        write(shape, rows, all);
        return all;
    }

    String mediaType() {
        return mediaType;
    }

    /**
     * Selects the format from the {@code Accept} header, falling back to the list's default; empty
     * for a JSON page.
     */
    static Optional<RowFormat> of(HttpServerRequest request, ListedRows.Shape shape) {
        String accept = request.headers().get(HttpHeaders.ACCEPT);
        String wanted = accept == null
                ? ""
                : accept.replace("*/*,", "").split("[,;]", 2)[0].strip().toLowerCase(Locale.ROOT);
        return wanted.equals(JSON) ? Optional.empty() : named(wanted, shape).or(() -> named(shape.mediaType(), shape));
    }

    private static Optional<RowFormat> named(String name, ListedRows.Shape shape) {
        return Arrays.stream(values())
                .filter(format -> format.name.equals(name) && format.fits(shape.columns()))
                .findFirst();
    }

    private boolean fits(List<String> columns) {
        return switch (this) {
            case TEXT -> columns.contains("text");
            case FEATURES -> columns.containsAll(PointFeature.AXES);
            case EVENTS -> columns.contains(ListedRows.CUT);
            default -> true;
        };
    }
}
