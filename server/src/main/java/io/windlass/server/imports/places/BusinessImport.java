package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import io.windlass.base.csv.CsvFile;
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
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Adds the businesses of a file to a node. */
public final class BusinessImport {
    private static final int BATCH = 1_000;
    private static final int OK = 200;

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
    private final FirstLines refusals;
    private long skipped;
    private final FirstLines notes;

    /** Refusals are named on {@code err}. */
    public BusinessImport(PrintStream err) {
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
        return csv.header(row -> {
                    List<BusinessField> fields = row.cells().stream()
                            .flatMap(name -> BusinessField.named(name).stream())
                            .toList();
                    return Optional.of(row)
                            .filter(any -> fields.contains(BusinessField.LATITUDE)
                                    || fields.contains(BusinessField.LONGITUDE)
                                    || hasAddress(fields));
                })
                .isPresent();
    }

    private static boolean hasAddress(List<BusinessField> fields) {
        return fields.contains(BusinessField.NAME)
                && (fields.contains(BusinessField.ADDRESS) || fields.contains(BusinessField.STREET));
    }

    /** Imports a file and prints the counts; true if no business was refused. */
    public boolean run(Path file, Optional<Charset> encoding, NodeApi node, BiConsumer<JsonObject, String> out)
            throws IOException {

        BusinessFile.read(file, encoding, item -> take(repeats.checked(item), node));
        deliver(node);
        long refused = refusals.count();
        if (replaced > 0) {
            err.println(replaced + " businesses replaced those that the node had under their ids");
        }
        out.accept(
                JsonObject.of("taken", taken, "refused", refused, "skipped", skipped, "replaced", replaced),
                taken
                        + " businesses taken, "
                        + refused
                        + " refused"
                        + (skipped > 0 ? ", " + skipped + " skipped" : ""));
        return refused == 0;
    }

    private void take(Item item, NodeApi node) {
        switch (item.kind()) {
            case UNREADABLE -> refusals.add(item.where() + ": " + item.trouble());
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
            deliver(node);
        }
    }

    private void deliver(NodeApi node) {
        if (waiting.isEmpty()) {
            return;
        }
        List<JsonObject> results = send(node);
        for (int i = 0; i < waiting.size(); i++) {
            Item item = waiting.get(i);
            JsonObject result = results.get(i);
            if (!"SUCCEEDED".equals(result.getString("status"))) {
                refusals.add(item.where() + ": " + reason(result));
                continue;
            }
            taken++;
            replaced += result.getInteger("http_status") == OK ? 1 : 0;
            if (!item.trouble().isEmpty()) {
                notes.add(item.where() + ": " + item.trouble());
            }
        }
        waiting.clear();
        waitingBytes = 0;
    }

    private List<JsonObject> send(NodeApi node) {
        JsonObject body =
                JsonObject.of("businesses", waiting.stream().map(Item::business).toList());
        try {
            NodeApi.Response response = node.exchange("POST", "/v1/businesses/batch", NodeApi.JSON, body.toBuffer());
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
