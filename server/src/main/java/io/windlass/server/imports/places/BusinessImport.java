package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import io.windlass.base.csv.CsvFile;
import io.windlass.features.places.PlacesFeature;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.FirstLines;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adds the businesses of a file to a node. */
public final class BusinessImport {
    private static final int BATCH = 1_000;
    private static final int OK = 200;
    private static final int PREVIEWED = 5;

    /** A quarter of what a request may have. */
    private static final int BATCH_BYTES = 1 << 20;

    private static final Pattern COORDINATES =
            Pattern.compile("(?i)\"(lat[a-z]*|y|breite[a-z]*|geometry|coordinates|features)\"");

    private final PrintStream err;
    private final List<Item> waiting = new ArrayList<>();
    private final Repeats repeats = new Repeats();
    private int waitingBytes;
    private long taken;
    private long replaced;
    private long atZeroZero;
    private long hoursNotUnderstood;
    private final FirstLines refusals;
    private long skipped;
    private final FirstLines notes;

    private final Map<String, Long> leftOut = new TreeMap<>();
    private final Map<String, Long> unread = new TreeMap<>();
    private final Optional<NodeApi> node;
    private final BiConsumer<JsonObject, String> out;

    /** Refusals are named on {@code err}. Without a node it is a dry run. */
    public BusinessImport(Optional<NodeApi> node, BiConsumer<JsonObject, String> out, PrintStream err) {
        this.node = node;
        this.out = out;
        this.err = err;
        this.refusals = new FirstLines(err, "further errors are only counted");
        this.notes = new FirstLines(err, "further notes are left out");
    }

    /** Whether JSON text names coordinates. */
    public static boolean hasPlaces(String json) {
        return COORDINATES.matcher(json).find();
    }

    /** Whether the beginning of an XML file is that of OpenStreetMap. */
    public static boolean isMap(String beginning) {
        return beginning.contains("<osm ") || beginning.contains("<osm>");
    }

    /** Whether a table has a coordinate, or at least a name and an address. */
    public static boolean isTable(CsvFile csv) throws IOException {
        ColumnMap usual = new ColumnMap(Map.of());
        return csv.header(row -> Optional.of(row)
                        .filter(any -> usual.has(row, BusinessField.LATITUDE)
                                || usual.has(row, BusinessField.LONGITUDE)
                                || (usual.has(row, BusinessField.NAME)
                                        && (usual.has(row, BusinessField.ADDRESS)
                                                || usual.has(row, BusinessField.ADDRESS_LINE)
                                                || usual.has(row, BusinessField.STREET)))))
                .isPresent();
    }

    /** Imports a file and prints the counts; true if no business was refused. */
    public boolean run(Path path, Optional<Charset> encoding, BusinessOptions options) throws IOException {
        BusinessFile file = new BusinessFile(path, encoding, new ColumnMap(options.map));
        requireColumns(file, new ArrayList<>(options.map.values()));
        try (RejectsFile rejects = new RejectsFile(options.rejects, path)) {
            Consumer<Item> refuse = item -> {
                String reason = item.where() + ": " + item.trouble();
                refusals.add(reason);
                rejects.add(file.heading(), item.source(), reason);
            };
            file.read(item -> take(repeats.checked(item), refuse));
            deliver(refuse);
        }
        long refused = refusals.count();
        printCounts("invalid values that were left out", leftOut);
        printCounts("columns that were not imported (see --map)", unread);
        if (replaced > 0) {
            err.println(replaced + " businesses replaced those that the node had under their ids");
        }
        if (atZeroZero > 0) {
            err.println("warning: " + atZeroZero + " businesses are at 0,0 in the Atlantic: check their coordinates");
        }
        if (hoursNotUnderstood > 0) {
            err.println("warning: " + hoursNotUnderstood
                    + " businesses have opening hours that are not understood: no search finds them open");
        }
        out.accept(
                JsonObject.of(
                        "taken",
                        taken,
                        "refused",
                        refused,
                        "skipped",
                        skipped,
                        "replaced",
                        replaced,
                        "at_zero_zero",
                        atZeroZero,
                        "left_out",
                        leftOut,
                        "not_imported",
                        unread,
                        "hours_not_understood",
                        hoursNotUnderstood),
                taken
                        + (node.isPresent() ? " businesses taken, " : " businesses would be taken, ")
                        + refused
                        + " refused"
                        + (skipped > 0 ? ", " + skipped + " skipped" : ""));
        return refused == 0;
    }

    /** Finds a misspelt column before anything is sent. */
    private static void requireColumns(BusinessFile file, List<String> missing) throws IOException {
        missing.removeIf(String::isEmpty);
        if (missing.isEmpty()) {
            return;
        }
        file.read(item -> missing.removeIf(name -> item.entry().paths().contains(BusinessField.letters(name))));
        missing.removeAll(file.heading());
        if (!missing.isEmpty()) {
            throw new IOException("--map names columns that the file does not have: " + String.join(", ", missing));
        }
    }

    private void printCounts(String title, Map<String, Long> counts) {
        if (!counts.isEmpty()) {
            err.println(title + ": "
                    + counts.entrySet().stream()
                            .map(one -> one.getKey() + " (" + one.getValue() + ")")
                            .collect(Collectors.joining(", ")));
        }
    }

    private void take(Item item, Consumer<Item> refuse) {
        switch (item.kind()) {
            case UNREADABLE -> refuse.accept(item);
            case SKIPPED -> {
                skipped++;
                notes.add(item.where() + ": skipped, " + item.trouble());
            }
            case READ -> {
                waiting.add(item);
                waitingBytes += item.business().toBuffer().length();
            }
        }
        if (waiting.size() == BATCH || waitingBytes >= BATCH_BYTES) {
            deliver(refuse);
        }
    }

    private void deliver(Consumer<Item> refuse) {
        if (node.isEmpty()) {
            waiting.forEach(this::count);
        } else if (!waiting.isEmpty()) {
            List<JsonObject> results = send();
            for (int i = 0; i < waiting.size(); i++) {
                JsonObject result = results.get(i);
                if ("SUCCEEDED".equals(result.getString("status"))) {
                    count(waiting.get(i));
                    replaced += result.getInteger("http_status") == OK ? 1 : 0;
                } else {
                    refuse.accept(waiting.get(i).unreadable(reason(result)));
                }
            }
        }
        waiting.clear();
        waitingBytes = 0;
    }

    private void count(Item item) {
        taken++;
        if (node.isEmpty() && taken <= PREVIEWED) {
            out.accept(item.business(), item.where() + ": " + item.business().encode());
        }
        if (item.isAtZeroZero()) {
            atZeroZero++;
            notes.add(item.where() + ": the coordinates are 0,0");
        }
        JsonObject business = item.business();
        if (business.getValue("hours") instanceof String hours
                && !PlacesFeature.understandsHours(
                        hours, business.getDouble("latitude"), business.getDouble("longitude"))) {
            hoursNotUnderstood++;
            notes.add(item.where() + ": the opening hours are not understood");
        }
        item.entry().unread().forEach(column -> unread.merge(column, 1L, Long::sum));
        item.leftOut().forEach((member, reason) -> {
            leftOut.merge(member, 1L, Long::sum);
            notes.add(item.where() + ": a value is left out: " + reason);
        });
    }

    private List<JsonObject> send() {
        JsonObject body =
                JsonObject.of("businesses", waiting.stream().map(Item::business).toList());
        try {
            NodeApi.Response response =
                    node.orElseThrow().exchange("POST", "/v1/businesses/batch", NodeApi.JSON, body.toBuffer());
            if (response.status() != OK) {
                throw new IOException(response.detail());
            }
            return ApiForms.objects(response.json(), "results");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String reason(JsonObject result) {
        List<JsonObject> errors = ApiForms.objects(result, "errors");
        return errors.isEmpty()
                ? result.getString("detail", result.getString("code", "refused"))
                : errors.get(0).getString("detail");
    }
}
