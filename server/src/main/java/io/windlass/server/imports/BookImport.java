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
 * overlap, and two equal payments of one day both count. {@link BankIds} finds the rows that are booked already.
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

    private final PrintStream err;
    private final BankIds ids;
    private final BookAccounts accounts;
    private final Map<String, Integer> occurrences = new HashMap<>();
    private boolean hasValueDates;
    private long booked;
    private long known;
    private long refused;

    /** {@code externals} are the new accounts of a ledger that may go below zero; without any, its rows decide. */
    public BookImport(NodeApi node, BankOptions options, Set<String> externals, ProgressBar bar, PrintStream err) {
        this.bar = bar;
        this.node = node;
        this.err = err;
        this.ids = new BankIds(node, options, err);
        this.accounts = new BookAccounts(node, externals);
    }

    /** Imports and prints the counts; true if no transfer was refused. */
    public boolean run(Book book, BiConsumer<JsonObject, String> out) throws IOException {
        checkAmounts(book.transfers());
        refuseOwnJournal(book.transfers());
        List<ImportedTransfer> sorted = ImportedTransfer.byDate(book.transfers());
        Set<ImportedTransfer> present = ids.present(book);
        book.skipped().forEach(err::println);
        hasValueDates =
                node.get("/v1/info").map(info -> info.getInteger("format", 0)).orElse(0) >= 3;
        accounts.prepare(sorted, present, book.kind() == Book.Kind.LEDGER, err);
        book(sorted, present);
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

    private void book(List<ImportedTransfer> sorted, Set<ImportedTransfer> present) throws IOException {
        List<Sending> batch = new ArrayList<>();
        Set<String> credited = new HashSet<>();
        for (ImportedTransfer booking : sorted) {
            int occurrence = nextOccurrence(booking);
            if (present.contains(booking)) {
                known++;
                continue;
            }
            // A batch does not promise that an item can spend what an earlier one brings.
            String from = accounts.id(booking.from(), booking.currency());
            if (batch.size() == BATCH || (credited.contains(from) && accounts.isCustomer(from))) {
                send(batch);
                bar.show("import", booked + known + refused, sorted.size());
                batch.clear();
                credited.clear();
            }
            credited.add(accounts.id(booking.to(), booking.currency()));
            batch.add(new Sending(booking, occurrence, 0, 1));
        }
        send(batch);
    }

    private int nextOccurrence(ImportedTransfer booking) {
        return occurrences.merge(booking.content() + booking.separateId(), 1, Integer::sum);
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

    private void send(List<Sending> batch) throws IOException {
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
                settle(open.get(i), outcome(transfers.getJsonObject(i), results.getJsonObject(i)))
                        .ifPresent(again::add);
            }
            open = again;
        }
    }

    /** An earlier import may have sent the row with another balance, or without one. Its outcome counts then. */
    private JsonObject outcome(JsonObject transfer, JsonObject result) throws IOException {
        if (!"idempotency-mismatch".equals(result.getString("code"))) {
            return result;
        }
        return node.get("/v1/transfers/" + transfer.getString("transaction_id") + "?consistency=strong&from_account="
                        + ApiForms.encoded(transfer.getString("from_account")))
                .map(old -> result.put("status", old.getString("status")).put("replayed", true))
                .orElse(result);
    }

    /** Counts a result; returns what has to be sent again. */
    private Optional<Sending> settle(Sending sent, JsonObject result) throws IOException {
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
            if (sent.booking.balance().isPresent() && ids.isBooked(id(sent))) {
                // The id is that of an equal row of another statement.
                return Optional.of(new Sending(sent.booking, nextOccurrence(sent.booking), 0, 1));
            }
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

    private static String id(Sending sending) {
        String name = sending.booking.content() + sending.booking.separateId() + "\0" + sending.occurrence
                + (sending.refusals == 0 ? "" : "\0" + sending.refusals);
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private JsonObject transfer(Sending sending) throws IOException {
        ImportedTransfer booking = sending.booking;
        JsonObject metadata = JsonObject.of("date", booking.date().toString());
        if (!booking.reference().isEmpty()) {
            metadata.put("reference", stored(booking.reference()));
        }
        if (!booking.separateId().isEmpty()) {
            metadata.put("bank_id", stored(booking.bankId()));
        }
        booking.balance().ifPresent(balance -> metadata.put("bank_balance", balance.toPlainString()));
        JsonObject transfer = new JsonObject()
                .put("transaction_id", id(sending))
                .put("from_account", accounts.id(booking.from(), booking.currency()))
                .put("to_account", accounts.id(booking.to(), booking.currency()))
                .put("amount", booking.amount().stripTrailingZeros().toPlainString())
                .put("currency", booking.currency())
                .put("metadata", metadata);
        if (hasValueDates) {
            transfer.put("value_date", booking.date().toString());
        }
        if (accounts.isOverdrawn(transfer.getString("from_account"))) {
            transfer.put("force", true);
        }
        String description = stored(booking.description());
        return description.isEmpty() ? transfer : transfer.put("description", description);
    }
}
