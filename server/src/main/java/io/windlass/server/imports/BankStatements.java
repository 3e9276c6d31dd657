package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the statements of a camt.053, OFX or MT940 file, and checks each against its balances.
 */
final class BankStatements {
    private final BankOptions options;
    private final List<ImportedTransfer> transfers = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> accounts = new TreeSet<>();
    private final List<String> skipped = new ArrayList<>();
    private Book.Kind kind = Book.Kind.CHECKED;

    /** {@code format} is the name of the file's format. */
    BankStatements(String format, BankOptions options) throws UnclearFileException {
        if (!options.columns.isEmpty()) {
            throw new UnclearFileException("--column is for CSV, and this file is " + format);
        }
        this.options = options;
        notes.add("format: " + format);
    }

    /** Adds a statement of the bank's account {@code account}. */
    void add(String account, Optional<BigDecimal> opening, List<BankEntry> entries, Optional<BigDecimal> closing)
            throws UnclearFileException {
        accounts.add(account);
        if (!options.statement.orElse(account).equals(account)) {
            entries.forEach(entry -> skip(Book.skip(entry.line(), "it belongs to " + account)));
            return;
        }
        if (opening.isPresent() && closing.isPresent()) {
            RunningBalance.check(opening.get(), entries, closing.get());
            notes.add(
                    "checked: from " + opening.get() + " to " + closing.get() + "; the opening balance is not booked");
        } else {
            kind = Book.Kind.UNCHECKED;
        }
        List<ImportedTransfer> rows = new ArrayList<>();
        for (BankEntry entry : entries) {
            if (entry.amount().signum() == 0) {
                skip(Book.skip(entry.line(), "it moves nothing"));
            }
            rows.addAll((options.flips()
                            ? new BankEntry(
                                    entry.line(),
                                    entry.date(),
                                    entry.reference(),
                                    entry.bankId(),
                                    entry.description(),
                                    entry.party(),
                                    entry.amount().negate(),
                                    entry.currency())
                            : entry)
                    .transfers(options.account));
        }
        transfers.addAll(
                closing.map(end -> entries.stream().map(BankEntry::change).reduce(end, BigDecimal::subtract))
                        .map(start -> ImportedTransfer.withBalances(
                                rows, options.account, options.flips() ? start.negate() : start))
                        .orElse(rows));
    }

    private boolean lacksChoice() {
        return options.statement.isPresent() ? !accounts.contains(options.statement.get()) : accounts.size() > 1;
    }

    void skip(String sentence) {
        skipped.add(sentence);
    }

    Book book() throws UnclearFileException {
        if (lacksChoice()) {
            throw new UnclearFileException("the file has statements of " + accounts + "; choose one with --statement");
        }
        BankHistory history = new BankHistory(options);
        history.compare(transfers);
        for (ImportedTransfer row : transfers) {
            if (history.known.containsKey(row)) {
                String trouble = "an earlier statement of the file has this entry too";
                if (!history.warnings.isEmpty()) {
                    options.requireSameId(row, trouble);
                }
                skip(Book.skip(row.line(), trouble));
            }
        }
        transfers.removeIf(history.known::containsKey);
        return new Book(kind, transfers, notes, skipped);
    }

    /** Reads an amount that has a point or a comma as its decimal mark, and no grouping. */
    static BigDecimal amount(String text) throws UnclearFileException {
        if (!text.matches("[-+]?(?=.*[0-9])[0-9]{0,19}([.,][0-9]{0,9})?")) {
            throw new UnclearFileException("\"" + text + "\" is no amount");
        }
        return new BigDecimal(text.replace(',', '.'));
    }
}
