package io.windlass.server.imports.places;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.edge.json.StrictReader;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Detects the format of a file and reads its businesses. */
final class BusinessFile {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** The members in which GeoJSON, Overpass, review sites and nodes have their lists. */
    private static final List<String> LISTS = List.of("features", "elements", "businesses", "results", "places");

    private final Path path;
    private final Charset charset;
    private final ColumnMap columns;
    private final List<String> heading = new ArrayList<>();

    /** Detects the encoding, unless it is given. */
    BusinessFile(Path path, Optional<Charset> encoding, ColumnMap columns) throws IOException {
        this.path = path;
        this.charset = encoding.isPresent() ? encoding.get() : FileEncoding.of(path);
        this.columns = columns;
    }

    /** The columns of a table that is being read; empty for other files. */
    List<String> heading() {
        return List.copyOf(heading);
    }

    /**
     * Reads the whole file; an unreadable entry also yields an item.
     *
     * @throws UnclearFileException if no business can be read at all
     */
    void read(Consumer<Item> items) throws IOException {
        String first;
        try (BufferedReader lines = FileEncoding.reader(path, charset)) {
            first = lines.lines()
                    .map(BusinessFile::clean)
                    .filter(one -> !one.isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new UnclearFileException("the file is empty"));
        }
        if (first.startsWith("<")) {
            OsmFile.read(path, (id, feature) -> items.accept(item(id, feature)));
        } else if (!first.startsWith("{") && !first.startsWith("[")) {
            readRows(items);
        } else if (object(first).filter(one -> list(one).isEmpty()).isPresent()) {
            readLines(items);
        } else {
            readWhole(items);
        }
    }

    private void readRows(Consumer<Item> items) throws IOException {
        CsvFile csv = FileEncoding.csv(path, charset);
        // The row that lacks the fewest columns is the header, or the one to complain about.
        Optional<CsvFile.Header<List<BusinessField>>> best = Optional.empty();
        for (int most = 0; best.isEmpty() && most <= BusinessField.NEEDED.size(); most++) {
            int missingMax = most;
            best = csv.header(row -> Optional.of(missing(row)).filter(all -> all.size() <= missingMax));
        }
        var header = best.orElseThrow(() -> new UnclearFileException("the file is empty"));
        if (!header.columns().isEmpty()) {
            String field = header.columns().get(0).word();
            throw new UnclearFileException(
                    header.row().number(),
                    "no column " + field + " among " + header.row().cells() + "; name it with --map " + field
                            + "=COLUMN");
        }
        heading.clear();
        for (String name : header.row().cells()) {
            boolean comesAgain = header.row().cells().lastIndexOf(name) > heading.size();
            heading.add(name.isEmpty() || comesAgain ? "column " + (heading.size() + 1) : name);
        }
        try (CsvReader rows = csv.rowsBelow(header)) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                items.accept(item(row.get()));
            }
        }
    }

    /** The columns that a business needs and a row does not name. */
    private List<BusinessField> missing(Row row) {
        return BusinessField.NEEDED.stream()
                .filter(field -> !columns.has(row, field))
                .toList();
    }

    private Item item(Row row) {

        JsonObject cells = new JsonObject();
        for (int i = 0; i < row.cells().size(); i++) {
            cells.put(i < heading.size() ? heading.get(i) : "column " + (i + 1), row.cell(i));
        }
        Item item = item("line " + row.number(), cells);
        return row.isWhole() ? item : item.unreadable("the quotes do not match");
    }

    private Item item(String where, Object value) {
        return value instanceof JsonObject one
                ? BusinessMapper.item(where, one, columns)
                : item(where, JsonObject.of("text", value)).unreadable("no JSON object");
    }

    private void readLines(Consumer<Item> items) throws IOException {
        try (BufferedReader lines = FileEncoding.reader(path, charset)) {
            long number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                String text = clean(line);
                if (!text.isEmpty()) {
                    items.accept(item(
                            "line " + number,
                            object(text).map(Object.class::cast).orElse(text)));
                }
            }
        }
    }

    /** Reads the file as one JSON value: an object with a list, an array or a single object. */
    private void readWhole(Consumer<Item> items) throws IOException {
        String text;
        try (BufferedReader lines = FileEncoding.reader(path, charset)) {
            text = clean(lines.lines().collect(Collectors.joining("\n")));
        }
        List<Object> all = new ArrayList<>();
        try {
            Object whole = StrictReader.decode(text);
            if (whole instanceof JsonArray array) {
                array.forEach(all::add);
            } else if (whole instanceof JsonObject one) {
                list(one).orElse(JsonArray.of(one)).forEach(all::add);
            }
        } catch (DecodeException e) {
            throw new UnclearFileException("the file is no JSON: " + e.getMessage());
        }
        for (int i = 0; i < all.size(); i++) {
            items.accept(item("feature " + (i + 1), all.get(i)));
        }
    }

    private static Optional<JsonArray> list(JsonObject file) {
        return LISTS.stream()
                .map(file::getValue)
                .filter(JsonArray.class::isInstance)
                .map(JsonArray.class::cast)
                .filter(list -> list.isEmpty() || list.stream().anyMatch(JsonObject.class::isInstance))
                .findFirst();
    }

    private static Optional<JsonObject> object(String text) {
        try {
            return StrictReader.decode(text) instanceof JsonObject one ? Optional.of(one) : Optional.empty();
        } catch (DecodeException notJson) {
            return Optional.empty();
        }
    }

    /** Some programs put a byte order mark, or the record separator of RFC 8142, before a text. */
    private static String clean(String text) {
        return text.replace(BYTE_ORDER_MARK, "").replace("\u001e", "").strip();
    }
}
