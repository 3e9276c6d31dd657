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
    private static final Pattern COORDINATES =
            Pattern.compile("(?i)\"(lat[a-z]*|y|breite[a-z]*|geometry|coordinates|features)\"");
    private static final int TROUBLES_MAX = 20;

    private final PrintStream err;
    private final List<Item> waiting = new ArrayList<>();
    private long taken;
    private long refused;

    /** Refusals are named on {@code err}. */
    public BusinessImport(PrintStream err) {
        this.err = err;
    }

    /** Whether JSON text names coordinates. */
    public static boolean hasPlaces(String json) {
        return COORDINATES.matcher(json).find();
    }

    /** Whether a table has a coordinate, or at least a name and an address. */
    public static boolean isTable(CsvFile csv) throws IOException {
        return csv.header(
                        row -> {
                            List<BusinessField> fields =
                                    row.cells().stream()
                                            .flatMap(name -> BusinessField.named(name).stream())
                                            .toList();
                            return Optional.of(row)
                                    .filter(
                                            any ->
                                                    fields.contains(BusinessField.LATITUDE)
                                                            || fields.contains(
                                                                    BusinessField.LONGITUDE)
                                                            || fields.containsAll(
                                                                    List.of(
                                                                            BusinessField.NAME,
                                                                            BusinessField
                                                                                    .ADDRESS)));
                        })
                .isPresent();
    }

    /** Imports a file and prints the counts; true if no business was refused. */
    public boolean run(
            Path file, Optional<Charset> encoding, NodeApi node, BiConsumer<JsonObject, String> out)
            throws IOException {
        BusinessUpload delivery = new BusinessUpload(node);
        BusinessFile.read(file, encoding, item -> take(item, delivery));
        deliver(delivery);
        out.accept(
                JsonObject.of("taken", taken, "refused", refused),
                taken + " businesses taken, " + refused + " refused");
        return refused == 0;
    }

    private void take(Item item, BusinessUpload delivery) {
        if (!item.isRead()) {
            refuse(item.where(), item.trouble());
            return;
        }
        waiting.add(item);
        if (waiting.size() == BATCH) {
            deliver(delivery);
        }
    }

    private void deliver(BusinessUpload delivery) {
        if (waiting.isEmpty()) {
            return;
        }
        List<String> troubles = delivery.send(waiting.stream().map(Item::business).toList());
        for (int i = 0; i < waiting.size(); i++) {
            if (troubles.get(i).isEmpty()) {
                taken++;
            } else {
                refuse(waiting.get(i).where(), troubles.get(i));
            }
        }
        waiting.clear();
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
