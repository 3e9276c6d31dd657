package io.windlass.server.imports;

import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.rows.UnclearFileException;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the rows that an account has already, by the bank's ids or else by their likeness. A transaction id cannot do
 * that: it is scoped to a payer whose name the bank may reword, and released versions derive it from the texts. Used
 * for one import.
 */
final class BankIds {
    /** A bank may move the date of an entry by some days. An id that comes again later names another payment. */
    static final int DAYS_MAX = 14;

    /** A journal of ten lines must not read the whole history of a busy account. */
    private static final int EVENTS_MAX = 100_000;

    private static final int OLDER_MAX = 10_000;

    private final NodeApi node;
    private final BankOptions options;
    private final PrintStream err;

    /** The imported transfers that no row has matched yet, by their content. */
    private final Map<String, Deque<ImportedTransfer>> earlier = new HashMap<>();

    private final Set<ImportedTransfer> reversed = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> readAccounts = new HashSet<>();
    private final Set<String> bookedIds = new HashSet<>();

    /** The newest transfers that are too old to be in the file. They tell where the last statement has ended. */
    private final Queue<ImportedTransfer> older = new PriorityQueue<>(Comparator.comparing(ImportedTransfer::date));

    BankIds(NodeApi node, BankOptions options, PrintStream err) {
        this.node = node;
        this.options = options;
        this.err = err;
    }

    /** The rows that must not be booked again, by identity. The bank's balances decide first. */
    Set<ImportedTransfer> present(Book book) throws IOException {
        List<ImportedTransfer> sorted = ImportedTransfer.byDate(book.transfers());
        boolean readsAll = sorted.stream()
                .anyMatch(row -> !row.bankId().isEmpty() || row.balance().isPresent());
        for (String account : accountsToRead(sorted)) {
            read(account, sorted.get(0).date().minusDays(DAYS_MAX), readsAll);
        }
        Set<ImportedTransfer> present = Collections.newSetFromMap(new IdentityHashMap<>());
        if (sorted.stream().anyMatch(row -> row.balance().isPresent())) {
            compareBalances(book.transfers(), present);
        }
        List<ImportedTransfer> rows =
                sorted.stream().filter(row -> !row.bankId().isEmpty()).toList();
        // A reversed duplicate must not hide the transfer that stands.
        earlier.replaceAll((content, equal) -> equal.stream()
                .sorted(Comparator.comparing(reversed::contains))
                .collect(Collectors.toCollection(() -> new ArrayDeque<>(1))));
        for (ImportedTransfer row : rows) {
            // Released versions did not keep a separate id.
            if (present.contains(row) || take(row, BookImport.stored(row.separateId())) || take(row, "")) {
                present.add(row);
            }
        }
        List<ImportedTransfer> unknown = takeRowsWithoutIds(sorted, present);
        if (options.booksDoubtful()) {
            return present;
        }
        var unmatched = earlier.values().stream()
                .flatMap(Deque::stream)
                .sorted(Comparator.comparing(reversed::contains))
                .collect(Collectors.groupingBy(this::key));
        var inFile = rows.stream().collect(Collectors.groupingBy(this::key));
        for (ImportedTransfer row : rows) {
            List<ImportedTransfer> namesakes = inFile.get(key(row));
            if (!present.contains(row)
                    && (isReworded(row, unmatched.getOrDefault(key(row), List.of()), namesakes.size() == 1)
                            || (book.kind() != Book.Kind.CHECKED && isRepeated(row, namesakes, present)))) {
                err.println(Book.skip(row.line(), "its id " + row.bankId() + " is there already"));
                present.add(row);
            }
        }
        rows.stream().filter(row -> !present.contains(row)).forEach(unknown::add);
        if (!unknown.isEmpty()) {
            present.addAll(edited(sorted, unknown, present));
        }
        return present;
    }

    /** Whether a transfer of an earlier import has this transaction id. */
    boolean isBooked(String id) {
        return bookedIds.contains(id);
    }

    /** Adds the rows that the balances prove known, and forgets the transfers that they rule out. */
    private void compareBalances(List<ImportedTransfer> file, Set<ImportedTransfer> present) throws IOException {
        BankHistory history = new BankHistory(options);
        Predicate<ImportedTransfer> isProven = old -> old.balance().isPresent() && !reversed.contains(old);
        var booked = Stream.concat(older.stream(), earlier.values().stream().flatMap(Deque::stream))
                .collect(Collectors.partitioningBy(isProven));
        booked.get(true).forEach(history::addBooked);
        history.compare(file);
        history.findGaps(booked.get(false));
        if (options.stopsAtGap && !history.warnings.isEmpty()) {
            throw new IOException(String.join("\n", history.warnings) + "; nothing is booked with --stop-at-gap");
        }
        history.warnings.forEach(err::println);
        present.addAll(history.known.keySet());
        if (file.stream().anyMatch(row -> row.balance().isEmpty())) {
            history.doubtful.addAll(booked.get(true));
        }
        history.known.values().forEach(history.doubtful::remove);
        earlier.values().forEach(equal -> equal.removeIf(isProven.and(old -> !history.doubtful.contains(old))));
    }

    /** The account of a bank's file, or all those of a journal. */
    private List<String> accountsToRead(List<ImportedTransfer> rows) {
        return rows.stream()
                .flatMap(row -> (isOfBank(row) ? Stream.of(options.account) : Stream.of(row.from(), row.to()))
                        .flatMap(account -> Stream.of(account, account + ":" + row.currency())))
                .distinct()
                .toList();
    }

    /** Returns the rows that are left. If only some equal rows were booked, their transaction ids tell which. */
    private List<ImportedTransfer> takeRowsWithoutIds(List<ImportedTransfer> rows, Set<ImportedTransfer> present) {
        List<ImportedTransfer> left = new ArrayList<>();
        List<ImportedTransfer> taken = new ArrayList<>();
        for (ImportedTransfer row : rows) {
            if (row.bankId().isEmpty() && !present.contains(row)) {
                (take(row, "") ? taken : left).add(row);
            }
        }
        Set<String> incomplete = left.stream().map(BankIds::content).collect(Collectors.toSet());
        taken.stream()
                .filter(row -> row.balance().isPresent() || !incomplete.contains(content(row)))
                .forEach(present::add);
        return left;
    }

    /** The rows that resemble a booked transfer which the file lacks, if the file overlaps an earlier import. */
    private List<ImportedTransfer> edited(
            List<ImportedTransfer> file, List<ImportedTransfer> rows, Set<ImportedTransfer> present)
            throws UnclearFileException {
        List<ImportedTransfer> lacking = lacking(dates(rows), dates(present));
        SimilarTransfers similar = new SimilarTransfers(options.account);
        lacking.forEach(similar::add);
        List<Resemblance> found = new ArrayList<>();
        List<ImportedTransfer> left = new ArrayList<>();
        // The last of equal rows are skipped, so that a later import gives the others the same transaction ids.
        for (int i = rows.size() - 1; i >= 0; i--) {
            ImportedTransfer row = rows.get(i);
            similar.take(row).ifPresentOrElse(old -> found.add(new Resemblance(row, old)), () -> left.add(row));
        }

        MovedRows search = new MovedRows(
                options.account,
                file,
                present,
                unmatched().filter(old -> !similar.isTaken(old)).toList());
        List<Resemblance> moved = search.among(left);
        boolean overlaps = !present.isEmpty() || isOtherExport(found, lacking.size()) || search.areMost(moved);
        found.addAll(moved);
        for (Resemblance one : found) {
            String trouble = "it resembles \"" + one.old().summary() + "\" of an earlier import";
            if (overlaps) {
                options.requireSameId(one.row(), trouble);
                err.println(Book.skip(one.row().line(), trouble));
            } else {
                err.println("line " + one.row().line() + " counts as new, although " + trouble);
            }
        }
        return overlaps ? found.stream().map(Resemblance::row).toList() : List.of();
    }

    /**
     * The booked transfers that new rows may replace. If the file lacks a transfer on a day without new rows, another
     * file books between those two accounts.
     */
    private List<ImportedTransfer> lacking(Set<LocalDate> newDates, Set<LocalDate> knownDates) {
        List<ImportedTransfer> lacking = unmatched().toList();
        Set<List<String>> ofOtherFiles = lacking.stream()
                .filter(old -> knownDates.contains(old.date()) && !newDates.contains(old.date()))
                .map(BankIds::accounts)
                .collect(Collectors.toSet());
        return lacking.stream()
                .filter(old -> newDates.contains(old.date()) && !ofOtherFiles.contains(accounts(old)))
                .toList();
    }

    private Stream<ImportedTransfer> unmatched() {
        return earlier.values().stream().flatMap(Deque::stream).filter(old -> !reversed.contains(old));
    }

    /** Whether a bank's file repeats booked days in other words. Consecutive exports share one day at most. */
    private boolean isOtherExport(List<Resemblance> found, int booked) {
        List<ImportedTransfer> rows =
                found.stream().map(Resemblance::row).filter(this::isOfBank).toList();
        boolean isOtherFormat = found.stream()
                .allMatch(one -> SimilarTransfers.id(one.row()).isEmpty()
                        != SimilarTransfers.id(one.old()).isEmpty());
        return 2 * rows.size() > booked && (isOtherFormat || dates(rows).size() > 1);
    }

    private boolean isOfBank(ImportedTransfer row) {
        return !row.bankId().isEmpty() || accounts(row).contains(name(options.account, row));
    }

    private static Set<LocalDate> dates(Collection<ImportedTransfer> rows) {
        return rows.stream().map(ImportedTransfer::date).collect(Collectors.toSet());
    }

    private boolean take(ImportedTransfer row, String separateId) {
        Optional<ImportedTransfer> old =
                Optional.ofNullable(earlier.get(content(row) + separateId)).map(Deque::poll);
        if (old.filter(reversed::contains).isPresent()) {
            warnOfReversal(row, "to restore it, reverse that reversal");
        }
        return old.isPresent();
    }

    private void warnOfReversal(ImportedTransfer row, String remedy) {
        err.println("line " + row.line() + ": \"" + row.summary() + "\" counts as known, but was reversed; " + remedy);
    }

    private boolean isReworded(ImportedTransfer row, List<ImportedTransfer> booked, boolean isUnique)
            throws UnclearFileException {
        // A short number may only count the rows of one export.
        int days = row.bankId().matches("[0-9]{1,3}") ? 0 : DAYS_MAX;
        for (ImportedTransfer old : booked) {
            if (Math.abs(old.date().toEpochDay() - row.date().toEpochDay()) <= days) {
                if (!isUnique || old.amount().compareTo(row.amount()) != 0) {
                    options.requireSameId(
                            row, "the id " + row.bankId() + " was booked with " + old.amount() + " on " + old.date());
                }
                if (reversed.contains(old)) {
                    warnOfReversal(row, "to book it, use --same-id new");
                }
                return true;
            }
        }
        return false;
    }

    private boolean isRepeated(ImportedTransfer row, List<ImportedTransfer> namesakes, Set<ImportedTransfer> present)
            throws UnclearFileException {
        for (ImportedTransfer other : namesakes) {
            if ((other.line() < row.line() || present.contains(other))
                    && other.date().equals(row.date())
                    && other.amount().compareTo(row.amount()) == 0) {
                options.requireSameId(row, "the id " + row.bankId() + " is in line " + other.line() + " too");
                return true;
            }
        }
        return false;
    }

    /** A payment shares its id with its fee, and at some banks with its refund. */
    private List<Object> key(ImportedTransfer one) {
        List<String> accounts = accounts(one);
        return List.of(
                BookImport.stored(one.bankId()),
                one.currency(),
                accounts.indexOf(name(options.account, one)),
                accounts.contains(BankEntry.FEES));
    }

    static String content(ImportedTransfer one) {
        return String.join(
                "\0",
                one.date().toString(),
                BookImport.stored(one.reference()),
                BookImport.stored(one.description()),
                accounts(one).toString(),
                one.amount().stripTrailingZeros().toPlainString(),
                one.currency());
    }

    static List<String> accounts(ImportedTransfer one) {
        return List.of(name(one.from(), one), name(one.to(), one));
    }

    /** An account without the suffix of a second currency. */
    static String name(String account, ImportedTransfer one) {
        return account.replace(":" + one.currency(), "");
    }

    private void read(String account, LocalDate first, boolean readsAll) throws IOException {
        Optional<JsonObject> found = node.get(ApiForms.accountPath(account) + "?consistency=strong");
        if (found.isEmpty()) {
            return;
        }
        if (!readsAll && found.get().getLong("version") > EVENTS_MAX) {
            err.println(account + " has over " + EVENTS_MAX + " events, so only unchanged rows are recognised there");
            return;
        }
        String path = "/v1/transfers?consistency=strong&limit=1000&account_id=" + ApiForms.encoded(account);
        Map<String, ImportedTransfer> byId = new HashMap<>();
        for (String cursor = ""; cursor != null; ) {
            JsonObject page = node.get(cursor.isEmpty() ? path : path + "&cursor=" + ApiForms.encoded(cursor))
                    .orElseThrow(() -> new IOException("the target does not list the transfers of " + account));
            for (JsonObject one : ApiForms.objects(page, "transfers")) {
                BigDecimal amount = new BigDecimal(one.getString("amount"));
                Optional.ofNullable(one.getString("reverses"))
                        .map(byId::get)
                        .filter(old -> old.amount().compareTo(amount) == 0)
                        .ifPresent(old -> {
                            // The reversal of a reversal restores the transfer.
                            byId.put(one.getString("transaction_id"), old);
                            if (!reversed.remove(old)) {
                                reversed.add(old);
                            }
                        });
                JsonObject metadata = one.getJsonObject("metadata");
                Optional<LocalDate> date = DateOrder.YMD.parse(metadata.getString("date", ""));
                boolean isRead = readAccounts.contains(one.getString("from_account"))
                        || readAccounts.contains(one.getString("to_account"));
                if (!isRead && date.isPresent()) {
                    ImportedTransfer old = imported(one, date.get());
                    if (old.date().isBefore(first)) {
                        keepOlder(old);
                    } else {
                        earlier.computeIfAbsent(content(old) + old.separateId(), any -> new ArrayDeque<>(1))
                                .add(old);
                        byId.put(one.getString("transaction_id"), old);
                    }
                }
            }
            cursor = page.getString("next_cursor");
        }
        readAccounts.add(account);
        bookedIds.addAll(byId.keySet());
    }

    private void keepOlder(ImportedTransfer old) {
        older.add(old);
        if (older.size() > OLDER_MAX) {
            older.remove();
        }
    }

    private static ImportedTransfer imported(JsonObject transfer, LocalDate date) {
        JsonObject metadata = transfer.getJsonObject("metadata");
        String reference = metadata.getString("reference", "");
        return new ImportedTransfer(
                0,
                date,
                reference,
                transfer.getString("description"),
                transfer.getString("from_account"),
                transfer.getString("to_account"),
                new BigDecimal(transfer.getString("amount")),
                transfer.getString("currency"),
                metadata.getString("bank_id", reference),
                Optional.ofNullable(metadata.getString("bank_balance"))
                        .filter(text -> text.matches("-?[0-9]+\\.[0-9]+"))
                        .map(BigDecimal::new));
    }
}
