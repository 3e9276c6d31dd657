package io.windlass.server.imports;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.rows.UnclearFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a bank's table, sorted into bookings, stated balances and the rest. */
final class BankRows {
    private static final Pattern TOTAL = Pattern.compile("(?is).*(total|\\bsum|balance|saldo|kontostand).*");

    /** Columns for any remark, in which some banks give the status. */
    private static final Set<String> REMARKS = Set.of("info", "result");

    private final BankHeading heading;
    private final BankOptions options;
    private final List<Row> bookings = new ArrayList<>();
    private final List<Row> balances = new ArrayList<>();
    private final List<Row> unbooked = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    BankRows(BankHeading heading, BankOptions options) {
        this.heading = heading;
        this.options = options;
    }

    /** Whether a text has a word that the row of a balance would have. */
    static boolean mentionsTotal(String text) {
        return TOTAL.matcher(text).matches();
    }

    List<Row> bookings() {
        return bookings;
    }

    /** Whether any payment has a sign, even one that the bank has not booked. */
    boolean hasSigns() {
        return Stream.concat(bookings.stream(), unbooked.stream())
                .map(row -> heading.cell(row, Column.AMOUNT))
                .filter(WrittenAmount::isFilled)
                .anyMatch(amount -> amount.matches("(?i).*([-+−(].*|[0-9 ](CR|DR|H|S))"));
    }

    /** The rows that seem to state an opening, closing or daily balance. */
    List<Row> balances() {
        return balances;
    }

    /** One sentence for each row that is not booked. */
    List<String> skipped() {
        return skipped;
    }

    /** Leaves out notes, totals, a repeated heading, and payments that the bank has not booked. */
    void add(Row row) throws UnclearFileException {
        if (!row.isWhole()) {
            throw new UnclearFileException(row.number(), "the quotes do not match");
        }
        if (row.cells().size() > heading.row().cells().size()) {
            throw new UnclearFileException(
                    row.number(), "more cells than the heading has; a cell with the separator needs quotes");
        }
        if (row.cells().equals(heading.row().cells())) {
            return;
        }
        boolean isTotal = mentionsTotal(String.join(" ", row.cells()));
        if (seemsBalance(row)) {
            balances.add(row);
            skipped.add(Book.skip(row.number(), "it states a balance"));
        } else if (amounts(row).allMatch(String::isEmpty) && (isTotal || !isEntry(row))) {
            skipped.add(Book.skip(row.number(), "it has no amount"));
        } else if (isTotal && !isEntry(row) && !WrittenAmount.isFilled(heading.cell(row, Column.DATE))) {
            skipped.add(Book.skip(row.number(), "a total"));
        } else if (isBooked(row)) {
            refuseSummary(row);
            bookings.add(row);
        } else {
            unbooked.add(row);
            skipped.add(Book.skip(row.number(), status(row)));
        }
    }

    /** Whether a row has a date, or in a payment file a receiver or an id. */
    private boolean isEntry(Row row) {
        return heading.isOfPayments()
                ? !(heading.cell(row, Column.TO) + heading.cell(row, Column.REFERENCE)).isEmpty()
                : DateOrder.isDate(heading.cell(row, Column.DATE));
    }

    private Stream<String> amounts(Row row) {
        return Stream.of(Column.AMOUNT, Column.DEBIT, Column.CREDIT).map(column -> heading.cell(row, column));
    }

    /** The amount of a row that has the form of a payment. */
    Optional<String> payment(Row row) {
        boolean hasBothSides = amounts(row).skip(1).allMatch(WrittenAmount::isFilled);
        return amounts(row).filter(WrittenAmount::isFilled).findFirst().filter(any -> isEntry(row) && !hasBothSides);
    }

    /** An amount between two accounts, or beside a different running balance, is a payment whatever its text. */
    private boolean seemsBalance(Row row) {
        if (texts(row).noneMatch(text -> BankWords.isBalance(text) && !options.books(text))) {
            return false;
        }
        if (payment(row).isEmpty() || texts(row).anyMatch(options::skips)) {
            return true;
        }
        String balance = heading.cell(row, Column.BALANCE).replaceAll("\\D", "");
        return (!heading.namesAccounts() || heading.cell(row, Column.TO).isEmpty())
                && (balance.isEmpty() || balance.equals(payment(row).get().replaceAll("\\D", "")));
    }

    /** The cells that may say what a row is. */
    Stream<String> texts(Row row) {
        return IntStream.range(0, row.cells().size())
                .filter(place -> !heading.places().containsValue(place)
                        ? !heading.has(Column.DESCRIPTION)
                        : Stream.of(Column.DESCRIPTION, Column.PARTY, Column.TYPE, Column.DATE)
                                .anyMatch(column -> heading.places().getOrDefault(column, -1) == place))
                .mapToObj(row::cell);
    }

    private boolean isBooked(Row row) throws UnclearFileException {
        String impact = heading.cell(row, Column.IMPACT);
        String status = status(row);
        if (impact.equalsIgnoreCase("memo")) {
            return false;
        }
        // In a column named State, two capitals are part of an address.
        boolean isAddress = status.matches("[A-Z]{2}")
                && heading.cell(heading.row(), Column.STATUS).equalsIgnoreCase("state");
        return isAddress
                || (BankWords.isSide(impact) && heading.has(Column.BALANCE))
                || BankWords.isBooked(row.number(), status, options);
    }

    /** The status of a row. A table without that column may have it in one that is not read. */
    private String status(Row row) throws UnclearFileException {
        if (heading.cell(row, Column.IMPACT).equalsIgnoreCase("memo")) {
            return "a memo";
        }
        if (heading.has(Column.STATUS) || options.columns.containsKey(Column.STATUS)) {
            return heading.cell(row, Column.STATUS);
        }
        for (int place = 0; place < row.cells().size(); place++) {
            if (!heading.places().containsValue(place) && BankWords.isUnbooked(row.cell(place))) {
                if (REMARKS.contains(BankHeading.letters(heading.row().cell(place)))) {
                    return row.cell(place);
                }
                throw new UnclearFileException(
                        row.number(),
                        "\""
                                + row.cell(place)
                                + "\" looks like a status; use --column status="
                                + (place + 1)
                                + ", or --column status= if it is none");
            }
        }
        return "";
    }

    private void refuseSummary(Row row) throws UnclearFileException {
        String converted = heading.cell(row, Column.CONVERTED);
        if (WrittenAmount.isFilled(heading.cell(row, Column.REFUNDED))
                || (!converted.isEmpty() && !converted.equalsIgnoreCase(heading.cell(row, Column.CURRENCY)))) {
            throw new UnclearFileException(
                    row.number(),
                    "a list of payments does not tell when a payment was refunded or"
                            + " converted; export the balance transactions");
        }
    }
}
