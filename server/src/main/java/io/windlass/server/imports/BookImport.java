package io.windlass.server.imports;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.rows.UnclearFileException;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Opens the accounts that bookings name, and sends the bookings as transfers in the order of their
 * dates. An id is a hash of the booking and of the number of equal ones before it, so files may
 * overlap, and two equal payments of one day both count. {@link BankIds} finds rows that the bank has reworded.
 */
public final class BookImport {
    private static final int BATCH = 1_000;

    /** The ids that one row may use up: an earlier import has left each of them refused. */
    private static final int IDS_MAX = 100;

    /** The attempts at a transfer without an outcome; each waits up to ten seconds at the node. */
    private static final int ATTEMPTS_MAX = 6;

    private static final int DESCRIPTION_CHARS_MAX = 200;

    private final NodeApi node;
    private final ProgressBar bar;

    /** The currency of each account that is known to exist. */
    private final Map<String, String> currencies = new HashMap<>();

    private final Set<String> customers = new HashSet<>();
    private final Map<String, Integer> occurrences = new HashMap<>();
    private boolean hasValueDates;
    private long booked;
    private long known;
    private long refused;

    public BookImport(NodeApi node, ProgressBar bar) {
        this.bar = bar;
        this.node = node;
    }

    /** Imports and prints the counts; true if no transfer was refused. */
    public boolean run(Book book, BankOptions options, BiConsumer<JsonObject, String> out, PrintStream err)
            throws IOException {
        checkAmounts(book.transfers());
        refuseOwnJournal(book.transfers());
        List<ImportedTransfer> sorted = book.transfers().stream()
                .sorted(Comparator.comparing(ImportedTransfer::date))
                .toList();
        Set<ImportedTransfer> present = new BankIds(node, options, err).present(sorted, book.kind());
        book.skipped().forEach(err::println);
        for (ImportedTransfer booking : sorted) {
            if (!present.contains(booking)) {
                account(booking.from(), booking.currency());
                account(booking.to(), booking.currency());
            }
        }
        hasValueDates =
                node.get("/v1/info").map(info -> info.getInteger("format", 0)).orElse(0) >= 3;
        List<Sending> batch = new ArrayList<>();
        Set<String> credited = new HashSet<>();
        for (ImportedTransfer booking : sorted) {
            int occurrence = occurrences.merge(booking.content() + booking.separateId(), 1, Integer::sum);
            if (present.contains(booking)) {
                known++;
                continue;
            }
            // A batch does not promise that an item can spend what an earlier one brings.
            String from = account(booking.from(), booking.currency());
            if (batch.size() == BATCH || (credited.contains(from) && customers.contains(from))) {
                send(batch, err);
                bar.show("import", booked + known + refused, sorted.size());
                batch.clear();
                credited.clear();
            }
            credited.add(account(booking.to(), booking.currency()));
            batch.add(new Sending(booking, occurrence, 0, 1));
        }
        send(batch, err);
        bar.show("import", sorted.size(), sorted.size());
        int skipped = book.skipped().size();
        out.accept(
                JsonObject.of("booked", booked, "known", known, "refused", refused, "skipped", skipped),
                transfers(booked)
                        + " booked, "
                        + known
                        + (known == 1 ? " was" : " were")
                        + " there already, "
                        + refused
                        + " refused" + (skipped == 0 ? "" : ", " + skipped + " skipped"));
        return refused == 0;
    }

    /**
     * A booking on its way.
     *
     * @param occurrence its number among the equal ones, from 1
     * @param refusals the ids of it that earlier imports have left refused
     */
    private record Sending(ImportedTransfer booking, int occurrence, int refusals, int attempt) {}

    /** A count with its noun. */
    static String transfers(long count) {
        return count + (count == 1 ? " transfer" : " transfers");
    }

    /** A text as a transfer keeps it. */
    static String stored(String text) {
        return shortened(text, DESCRIPTION_CHARS_MAX);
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
                        booking.line(), "the node has no currency " + code + "; add it by PUT /v1/currencies");
            }
            if (booking.amount().stripTrailingZeros().scale() > scales.get(code)) {
                throw new UnclearFileException(booking.line(), booking.amount() + " has more decimals than " + code);
            }
        }
    }

    /** Refuses the node's own journal: its transfers have other ids and would be booked twice. */
    private void refuseOwnJournal(List<ImportedTransfer> bookings) throws IOException {
        for (JsonObject entry : list("/v1/audit/journal?limit=1", "entries")) {
            String text = entry.getString("text")
                    .lines()
                    .findFirst()
                    .orElse("")
                    .split(";", 2)[0]
                    .strip();
            if (bookings.stream()
                    .anyMatch(one -> text.equals(one.date() + " (" + one.reference() + ") " + one.description()))) {
                throw new IOException("this journal comes from the node itself, which has all its entries");
            }
        }
    }

    private List<JsonObject> list(String path, String member) throws IOException {
        JsonObject page = node.get(path).orElseThrow(() -> new IOException("the target has no " + path));
        return ApiForms.objects(page, member);
    }

    /**
     * Finds or opens an account. An account has one currency, so other currencies use a
     * sub-account.
     */
    private String account(String name, String currency) throws IOException {
        if (!currencies.containsKey(name)) {
            Optional<JsonObject> found = node.get(ApiForms.accountPath(name));
            JsonObject account = found.isPresent() ? found.get() : open(name, currency);
            currencies.put(name, account.getString("currency"));
            if (account.getString("kind").equals("customer")) {
                customers.add(name);
            }
        }
        return currencies.get(name).equals(currency) ? name : account(name + ":" + currency, currency);
    }

    /** A prefix that spreads refuses affinity. */
    private JsonObject open(String name, String currency) throws IOException {
        String path = ApiForms.accountPath(name);
        JsonObject opening = JsonObject.of("currency", currency, "kind", "external");
        if (name.contains(":")) {
            opening.put("affinity", true);
            JsonObject answer =
                    node.exchange("PUT", path, NodeApi.JSON, opening.toBuffer()).json();
            if (answer.containsKey("kind")) {
                return answer;
            }
            opening.put("affinity", !"invalid-field".equals(answer.getString("code")));
        }
        return node.send("PUT", path, opening);
    }

    private void send(List<Sending> batch, PrintStream err) throws IOException {
        List<Sending> open = batch;
        while (!open.isEmpty()) {
            JsonArray transfers = new JsonArray();
            for (Sending sending : open) {
                transfers.add(transfer(sending));
            }
            JsonArray results = node.send(
                            "POST",
                            hasValueDates ? "/v1/transfers/dated-batch" : "/v1/transfers/batch",
                            JsonObject.of("transfers", transfers))
                    .getJsonArray("results");
            List<Sending> again = new ArrayList<>();
            for (int i = 0; i < open.size(); i++) {
                settle(open.get(i), results.getJsonObject(i), err).ifPresent(again::add);
            }
            open = again;
        }
    }

    /** Counts a result; returns what has to be sent again. */
    private Optional<Sending> settle(Sending sent, JsonObject result, PrintStream err) throws IOException {
        String status = result.getString("status");
        boolean isOld = result.getBoolean("replayed", false) && sent.attempt == 1;
        if (status.equals("PENDING") || result.getInteger("http_status") >= 500) {
            if (sent.attempt == ATTEMPTS_MAX) {
                throw new IOException("line "
                        + sent.booking.line()
                        + " has no outcome ("
                        + result.getString("code", "pending")
                        + "); import the file again");
            }
            return Optional.of(new Sending(sent.booking, sent.occurrence, sent.refusals, sent.attempt + 1));
        }
        if (status.equals("SUCCEEDED")) {
            known += isOld ? 1 : 0;
            booked += isOld ? 0 : 1;
        } else if (isOld && sent.refusals < IDS_MAX) {
            return Optional.of(new Sending(sent.booking, sent.occurrence, sent.refusals + 1, 1));
        } else {
            refused++;
            err.println("line " + sent.booking.line() + ": " + result.getString("detail", result.getString("code")));
        }
        return Optional.empty();
    }

    private JsonObject transfer(Sending sending) throws IOException {
        ImportedTransfer booking = sending.booking;
        String name = booking.content() + booking.separateId() + "\0" + sending.occurrence
                + (sending.refusals == 0 ? "" : "\0" + sending.refusals);
        JsonObject metadata = JsonObject.of("date", booking.date().toString());
        if (!booking.reference().isEmpty()) {
            metadata.put("reference", stored(booking.reference()));
        }
        if (!booking.separateId().isEmpty()) {
            metadata.put("bank_id", stored(booking.bankId()));
        }
        JsonObject transfer = new JsonObject()
                .put(
                        "transaction_id",
                        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                                .toString())
                .put("from_account", account(booking.from(), booking.currency()))
                .put("to_account", account(booking.to(), booking.currency()))
                .put("amount", booking.amount().stripTrailingZeros().toPlainString())
                .put("currency", booking.currency())
                .put("metadata", metadata);
        if (hasValueDates) {
            transfer.put("value_date", booking.date().toString());
        }
        String description = stored(booking.description());
        return description.isEmpty() ? transfer : transfer.put("description", description);
    }
}
