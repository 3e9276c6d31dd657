package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import io.windlass.base.csv.CsvFile;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.PrintStream;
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

    /** A quarter of what a request may have. */
    private static final int BATCH_BYTES = 1 << 20;

    private static final Pattern COORDINATES =
            Pattern.compile("(?i)\"(lat[a-z]*|y|breite[a-z]*|geometry|coordinates|features)\"");
    private static final int TROUBLES_MAX = 20;

    private final PrintStream err;
    private final List<Item> waiting = new ArrayList<>();
    private final Repeats repeats = new Repeats();
    private int waitingBytes;
    private long taken;
    private long replaced;
    private long refused;
    private long skipped;
    private long notes;

    /** Refusals are named on {@code err}. */
    public BusinessImport(PrintStream err) {
        this.err = err;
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
        BusinessUpload delivery = new BusinessUpload(node);
        BusinessFile.read(file, encoding, item -> take(repeats.checked(item), delivery));
        deliver(delivery);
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

    private void take(Item item, BusinessUpload delivery) {
        switch (item.kind()) {
            case UNREADABLE -> refuse(item.where(), item.trouble());
            case SKIPPED -> {
                skipped++;
                note(item.where(), "skipped, " + item.trouble());
            }
            case READ -> {
                waiting.add(item);
                waitingBytes += item.business().toBuffer().length();
            }
        }
        if (waiting.size() == BATCH || waitingBytes >= BATCH_BYTES) {
            deliver(delivery);
        }
    }

    private void deliver(BusinessUpload delivery) {
        if (waiting.isEmpty()) {
            return;
        }
        var results = delivery.send(waiting.stream().map(Item::business).toList());
        for (int i = 0; i < waiting.size(); i++) {
            Item item = waiting.get(i);
            if (!results.get(i).trouble().isEmpty()) {
                refuse(item.where(), results.get(i).trouble());
                continue;
            }
            taken++;
            replaced += results.get(i).hasReplaced() ? 1 : 0;
            if (!item.trouble().isEmpty()) {
                note(item.where(), item.trouble());
            }
        }
        waiting.clear();
        waitingBytes = 0;
    }

    private void note(String where, String text) {
        notes++;
        if (notes <= TROUBLES_MAX) {
            err.println(where + ": " + text);
        } else if (notes == TROUBLES_MAX + 1) {
            err.println("further notes are left out");
        }
    }

    private void refuse(String where, String trouble) {
        refused++;
        if (refused <= TROUBLES_MAX) {
            err.println(where + ": " + trouble);
        } else if (refused == TROUBLES_MAX + 1) {
            err.println("further errors are only counted");
        }
    }
}
