package io.windlass.server.imports.places;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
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
    private static final List<BusinessField> NEEDED =
            List.of(BusinessField.NAME, BusinessField.LATITUDE, BusinessField.LONGITUDE);

    /** The members in which GeoJSON, Overpass, review sites and nodes have their lists. */
    private static final List<String> LISTS = List.of("features", "elements", "businesses", "results", "places");

    private final Path path;
    private final Charset charset;
    private final Consumer<Item> items;

    private BusinessFile(Path path, Charset charset, Consumer<Item> items) {
        this.path = path;
        this.charset = charset;
        this.items = items;
    }

    /**
     * Reads a whole file; an unreadable entry also yields an item.
     *
     * @param encoding the character encoding; detected if empty
     * @throws UnclearFileException if no business can be read at all
     */
    static void read(Path path, Optional<Charset> encoding, Consumer<Item> items) throws IOException {
        Charset charset = encoding.isPresent() ? encoding.get() : FileEncoding.of(path);
        new BusinessFile(path, charset, items).read();
    }

    private void read() throws IOException {
        String first;
        try (BufferedReader lines = FileEncoding.reader(path, charset)) {
            first = lines.lines()
                    .map(BusinessFile::clean)
                    .filter(one -> !one.isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new UnclearFileException("the file is empty"));
        }
        if (first.startsWith("<")) {
            OsmFile.read(path, items);
        } else if (!first.startsWith("{") && !first.startsWith("[")) {
            readRows();
        } else if (object(first).filter(one -> list(one).isEmpty()).isPresent()) {
            readLines();
        } else {
            readWhole();
        }
    }

    private void readRows() throws IOException {
        CsvFile csv = FileEncoding.csv(path, charset);
        // The row that lacks the fewest columns is the header, or the one to complain about.
        Optional<CsvFile.Header<List<BusinessField>>> best = Optional.empty();
        for (int most = 0; best.isEmpty() && most <= NEEDED.size(); most++) {
            int missingMax = most;
            best = csv.header(row -> Optional.of(missing(row)).filter(all -> all.size() <= missingMax));
        }
        var header = best.orElseThrow(() -> new UnclearFileException("the file is empty"));
        if (!header.columns().isEmpty()) {
            throw new UnclearFileException(
                    header.row().number(),
                    "no column "
                            + header.columns().get(0).word()
                            + "; name the columns name,latitude,longitude and, if you have"
                            + " them, business_id,category,address,hours,time_zone");
        }
        try (CsvReader rows = csv.rowsBelow(header)) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                items.accept(item(header.row().cells(), row.get()));
            }
        }
    }

    /** The columns that a business needs and a row does not name. */
    private static List<BusinessField> missing(Row row) {
        List<BusinessField> missing = new ArrayList<>(NEEDED);
        row.cells().forEach(name -> BusinessField.named(name).ifPresent(missing::remove));
        return missing;
    }

    private static Item item(List<String> heading, Row row) {
        String where = "line " + row.number();
        if (!row.isWhole()) {
            return Item.unreadable(where, "the quotes do not match");
        }
        JsonObject properties = new JsonObject();
        for (int i = 0; i < heading.size(); i++) {
            if (!row.cell(i).isEmpty()) {
                properties.put(heading.get(i), row.cell(i));
            }
        }
        return BusinessMapper.item(where, properties);
    }

    private void readLines() throws IOException {
        try (BufferedReader lines = FileEncoding.reader(path, charset)) {
            long number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                String text = clean(line);
                if (!text.isEmpty()) {
                    String where = "line " + number;
                    items.accept(object(text)
                            .map(one -> BusinessMapper.item(where, one))
                            .orElseGet(() -> Item.unreadable(where, "no JSON object")));
                }
            }
        }
    }

    /** Reads the file as one JSON value: an object with a list, an array or a single object. */
    private void readWhole() throws IOException {
        String text;
        try (BufferedReader lines = FileEncoding.reader(path, charset)) {
            text = clean(lines.lines().collect(Collectors.joining("\n")));
        }
        List<Object> all = new ArrayList<>();
        try {
            if (text.startsWith("[")) {
                new JsonArray(text).forEach(all::add);
            } else {
                JsonObject one = new JsonObject(text);
                list(one).orElse(JsonArray.of(one)).forEach(all::add);
            }
        } catch (DecodeException e) {
            throw new UnclearFileException("the file is no JSON: " + e.getMessage());
        }
        for (int i = 0; i < all.size(); i++) {
            String where = "feature " + (i + 1);
            items.accept(
                    all.get(i) instanceof JsonObject one
                            ? BusinessMapper.item(where, one)
                            : Item.unreadable(where, "no JSON object"));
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
            return Optional.of(new JsonObject(text));
        } catch (DecodeException notJson) {
            return Optional.empty();
        }
    }

    /** Some programs put a byte order mark, or the record separator of RFC 8142, before a text. */
    private static String clean(String text) {
        return text.replace(BYTE_ORDER_MARK, "").replace("\u001e", "").strip();
    }
}
