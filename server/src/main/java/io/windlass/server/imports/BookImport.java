package io.windlass.server.imports;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.rows.UnclearFileException;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Opens the accounts that bookings name, and sends the bookings as transfers in the order of their
 * dates. An id is a hash of the booking and of the number of equal ones before it, so files may
 * overlap, and two equal payments of one day both count.
 */
final class BookImport {
    private static final int BATCH = 1_000;
    private static final int TROUBLES_MAX = 20;
    private static final int DESCRIPTION_CHARS_MAX = 200;

    private final NodeApi node;

    /** The currency of each account that is known to exist. */
    private final Map<String, String> currencies = new HashMap<>();

    private final Map<String, Integer> occurrences = new HashMap<>();
    private long booked;
    private long known;
    private long refused;

    BookImport(NodeApi node) {
        this.node = node;
    }

    /** Imports and prints the counts; true if no transfer was refused. */
    boolean run(List<ImportedTransfer> bookings, PrintStream out, PrintStream err)
            throws IOException {
        checkAmounts(bookings);
        refuseOwnJournal(bookings);
        List<ImportedTransfer> sorted =
                bookings.stream().sorted(Comparator.comparing(ImportedTransfer::date)).toList();
        for (ImportedTransfer booking : sorted) {
            account(booking.from(), booking.currency());
            account(booking.to(), booking.currency());
        }
        for (int from = 0; from < sorted.size(); from += BATCH) {
            send(sorted.subList(from, Math.min(from + BATCH, sorted.size())), err);
        }
        out.println(
                booked
                        + " transfers booked, "
                        + known
                        + " were there already, "
                        + refused
                        + " refused");
        return refused == 0;
    }

    /** A text on one line, cut to {@code chars}. */
    static String shortened(String text, int chars) {
        String line = text.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
        if (line.length() <= chars) {
            return line;
        }
        return line.substring(0, Character.isLowSurrogate(line.charAt(chars)) ? chars - 1 : chars)
                .strip();
    }

    private void checkAmounts(List<ImportedTransfer> bookings) throws IOException {
        Map<String, Integer> scales = new HashMap<>();
        for (JsonObject currency : list("/v1/currencies", "currencies")) {
            scales.put(currency.getString("code"), currency.getInteger("scale"));
        }
        for (ImportedTransfer booking : bookings) {
            String code = booking.currency();
            if (!scales.containsKey(code)) {
                throw new UnclearFileException(
                        booking.line(),
                        "the node has no currency " + code + "; add it by PUT /v1/currencies");
            }
            if (booking.amount().stripTrailingZeros().scale() > scales.get(code)) {
                throw new UnclearFileException(
                        booking.line(), booking.amount() + " has more decimals than " + code);
            }
        }
    }

    /** Refuses the node's own journal: its transfers have other ids and would be booked twice. */
    private void refuseOwnJournal(List<ImportedTransfer> bookings) throws IOException {
        for (JsonObject entry : list("/v1/audit/journal?limit=1", "entries")) {
            String text = entry.getString("text");
            if (bookings.stream()
                    .anyMatch(
                            one ->
                                    text.startsWith(
                                            one.date()
                                                    + " ("
                                                    + one.reference()
                                                    + ") "
                                                    + one.description()
                                                    + "\n"))) {
                throw new IOException(
                        "this journal comes from the node itself, which has all its entries");
            }
        }
    }

    private List<JsonObject> list(String path, String member) throws IOException {
        JsonObject page =
                node.get(path).orElseThrow(() -> new IOException("the target has no " + path));
        return page.getJsonArray(member).stream().map(JsonObject.class::cast).toList();
    }

    /**
     * Finds or opens an account. An account has one currency, so other currencies use a
     * sub-account.
     */
    private String account(String name, String currency) throws IOException {
        if (!currencies.containsKey(name)) {
            String path =
                    "/v1/accounts/"
                            + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
            JsonObject opening = JsonObject.of("currency", currency, "kind", "external");
            if (name.contains(":")) {
                opening.put("affinity", true);
            }
            Optional<JsonObject> found = node.get(path);
            JsonObject account = found.isPresent() ? found.get() : node.send("PUT", path, opening);
            currencies.put(name, account.getString("currency"));
        }
        return currencies.get(name).equals(currency)
                ? name
                : account(name + ":" + currency, currency);
    }

    private void send(List<ImportedTransfer> bookings, PrintStream err) throws IOException {
        JsonArray transfers = new JsonArray();
        for (ImportedTransfer booking : bookings) {
            transfers.add(transfer(booking));
        }
        JsonArray results =
                node.send("POST", "/v1/transfers/batch", JsonObject.of("transfers", transfers))
                        .getJsonArray("results");
        for (int i = 0; i < bookings.size(); i++) {
            JsonObject result = results.getJsonObject(i);
            if (!"SUCCEEDED".equals(result.getString("status"))) {
                if (++refused <= TROUBLES_MAX) {
                    String code = result.getString("code", "no outcome yet; import the file again");
                    err.println(
                            "line "
                                    + bookings.get(i).line()
                                    + ": "
                                    + result.getString("detail", code));
                }
            } else if (result.getBoolean("replayed", false)) {
                known++;
            } else {
                booked++;
            }
        }
    }

    private JsonObject transfer(ImportedTransfer booking) throws IOException {
        String name =
                booking.content() + "\0" + occurrences.merge(booking.content(), 1, Integer::sum);
        JsonObject metadata = JsonObject.of("date", booking.date().toString());
        if (!booking.reference().isEmpty()) {
            metadata.put("reference", shortened(booking.reference(), DESCRIPTION_CHARS_MAX));
        }
        JsonObject transfer =
                new JsonObject()
                        .put(
                                "transaction_id",
                                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                                        .toString())
                        .put("from_account", account(booking.from(), booking.currency()))
                        .put("to_account", account(booking.to(), booking.currency()))
                        .put("amount", booking.amount().stripTrailingZeros().toPlainString())
                        .put("currency", booking.currency())
                        .put("metadata", metadata);
        String description = shortened(booking.description(), DESCRIPTION_CHARS_MAX);
        return description.isEmpty() ? transfer : transfer.put("description", description);
    }
}
