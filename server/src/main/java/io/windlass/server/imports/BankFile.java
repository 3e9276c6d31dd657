package io.windlass.server.imports;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.rows.DecimalMark;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads a table of one account's movements as banks export it, or one with from and to columns. The
 * file's balances decide between several readings of signs or fees; without balances such a file is
 * refused.
 */
final class BankFile {
    private final BankOptions options;
    private final BankRows rows;
    private final BankSigns signs;
    private final List<BankSigns.Sided> amounts = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final char decimal;
    private final DateOrder order;
    private final StatedBalances stated;
    private BankHeading heading;

    private BankFile(BankHeading found, BankRows rows, BankOptions options) throws UnclearFileException {
        this.options = options;
        this.rows = rows;
        this.signs = new BankSigns(found, rows.bookings(), options);
        this.heading = signs.heading();
        TreeMap<Long, String> dates = new TreeMap<>();
        DecimalMark mark = new DecimalMark();
        for (Row row : rows.bookings()) {
            dates.put(row.number(), heading.cell(row, Column.DATE));
            BankSigns.Sided sided = signs.read(row);
            amounts.add(sided);
            String currency = currency(row, sided.amount());
            sided.amount().teach(mark, currency);
            for (Column column : List.of(Column.FEE, Column.NET, Column.BALANCE)) {
                written(row, column).ifPresent(amount -> amount.teach(mark, currency));
            }
        }
        if (!heading.has(Column.CURRENCY)) {
            WrittenAmount.refuseForeignSigns(
                    amounts.stream().map(BankSigns.Sided::amount).toList(),
                    heading.currency().or(() -> options.currency));
        }
        this.decimal = mark.found(options.decimal);
        List<BigDecimal> values = new ArrayList<>();
        for (BankSigns.Sided sided : amounts) {
            values.add(signs.value(sided, BankOptions.Minus.IGNORED, decimal));
        }
        this.heading = new ProvingColumns(rows.bookings(), values, decimal).complete(heading, options);
        boolean isWise = BankHeading.letters(heading.row().cell(0)).equals("transferwiseid");
        this.order = options.dates.isPresent() ? options.dates.get() : isWise ? DateOrder.DMY : DateOrder.of(dates);
        this.stated = new StatedBalances(rows, heading, options, decimal, order);
    }

    /** Reads all bookings; empty if no heading names a date and amounts. */
    static Optional<Book> read(CsvFile csv, BankOptions options) throws IOException {
        return read(
                csv,
                options,
                row -> Optional.of(BankHeading.of(row, options.columns)).filter(BankFile::isHeading));
    }

    private static Optional<Book> read(CsvFile csv, BankOptions options, CsvFile.Columns<BankHeading> columns)
            throws IOException {
        var header = csv.header(columns);
        if (header.isEmpty()) {
            return Optional.empty();
        }
        BankHeading heading = header.get().columns();
        for (Map.Entry<Column, String> named : options.columns.entrySet()) {
            if (!named.getValue().isEmpty() && !heading.has(named.getKey())) {
                throw new UnclearFileException(
                        heading.row().number(), "the heading has no column \"" + named.getValue() + "\"");
            }
        }
        // With columns named by number, the row that was found may be the first booking.
        boolean isBooking = heading.isOfPayments()
                ? WrittenAmount.isFilled(heading.cell(heading.row(), Column.AMOUNT))
                : DateOrder.isDate(heading.cell(heading.row(), Column.DATE));
        if (isBooking) {
            heading = new BankHeading(
                    new Row(0, Collections.nCopies(heading.row().cells().size() + 8, ""), true), heading.places());
        }
        BankRows rows = new BankRows(heading, options);
        if (isBooking) {
            rows.add(header.get().row());
        }
        try (CsvReader reader = csv.rowsBelow(header.get())) {
            for (Optional<Row> row = reader.next(); row.isPresent(); row = reader.next()) {
                rows.add(row.get());
            }
        }
        return Optional.of(new BankFile(heading, rows, options).book());
    }

    /** Reads a payment file; empty for any other table. */
    static Optional<Book> readPayments(CsvFile csv, BankOptions options) throws IOException {
        long first = csv.header(row -> Optional.of(row.number()))
                .map(CsvFile.Header::columns)
                .orElse(0L);
        return read(csv, options, row -> BankHeading.ofPayments(row, row.number() == first, options.columns));
    }

    private static boolean isHeading(BankHeading one) {
        return one.has(Column.DATE)
                && one.hasAmounts()
                && !one.has(Column.LATITUDE)
                && one.row().cells().size() > Math.max(1, one.places().get(Column.DATE));
    }

    private Book book() throws UnclearFileException {
        notes.addAll(heading.notes());
        notes.add("decimal mark: "
                + decimal
                + ", dates: "
                + order
                + ", "
                + (signs.namesSides() ? "debits" : "negative amounts")
                + (options.flips() ? " come in" : " go out"));
        UnreadColumns unread = new UnreadColumns(heading, rows.bookings(), options);
        if (!heading.isOfPayments()) {
            unread.refuseOtherCurrency();
        }
        List<BankEntry> entries = choose();
        boolean isChecked = stated.encloseEntries()
                || entries.stream().filter(entry -> entry.balance().isPresent()).count() > 1;
        if (!heading.isOfPayments() && !isChecked && !heading.has(Column.NET) && !heading.has(Column.BALANCE)) {
            unread.refuseFees();
        }
        signs.refuseUnproven(amounts, isChecked || stated.showDirection(entries), rows.hasSigns());
        List<String> skipped = new ArrayList<>(rows.skipped());
        List<ImportedTransfer> transfers = new ArrayList<>();
        Map<Long, Row> byLine = rows.bookings().stream().collect(Collectors.toMap(Row::number, row -> row));
        for (BankEntry entry : entries) {
            if (!transfers.addAll(transfers(entry, byLine.get(entry.line())))) {
                skipped.add(Book.skip(entry.line(), "it moves nothing"));
            }
        }
        if (heading.namesAccounts()) {
            return new Book(heading.isOfPayments() ? Book.Kind.PAYMENTS : Book.Kind.LEDGER, transfers, notes, skipped);
        }
        return new Book(
                isChecked ? Book.Kind.CHECKED : Book.Kind.UNCHECKED, withBalances(entries, transfers), notes, skipped);
    }

    /** The rows of each currency are one statement. */
    private List<ImportedTransfer> withBalances(List<BankEntry> entries, List<ImportedTransfer> transfers) {
        var byCurrency = entries.stream().collect(Collectors.groupingBy(BankEntry::currency));
        List<ImportedTransfer> all = new ArrayList<>();
        transfers.stream()
                .collect(Collectors.groupingBy(ImportedTransfer::currency))
                .forEach((currency, own) -> all.addAll(RunningBalance.opening(byCurrency.get(currency))
                        .or(() -> stated.opening().filter(any -> byCurrency.size() == 1))
                        .map(opening -> ImportedTransfer.withBalances(own, options.account, opening))
                        .orElse(own)));
        return all;
    }

    private List<ImportedTransfer> transfers(BankEntry entry, Row row) throws UnclearFileException {
        if (!heading.namesAccounts()) {
            return entry.transfers(options.account);
        }
        String from = heading.cell(row, Column.FROM);
        String to = heading.cell(row, Column.TO);
        if (from.isEmpty() || to.isEmpty()) {
            throw new UnclearFileException(row.number(), "an account is missing");
        }
        if (heading.isOfPayments()
                && (entry.reference().isEmpty() || entry.amount().signum() < 0)) {
            throw new UnclearFileException(row.number(), "a payment needs an id and a positive amount");
        }
        return entry.transfers(to, from, entry.amount().signum() < 0 ? to : from);
    }

    /** The one reading that the file allows, oldest first. */
    private List<BankEntry> choose() throws UnclearFileException {
        List<BankOptions.Minus> meanings = signs.meanings(amounts);
        List<BankOptions.ChargedFee> fees = fees();
        Set<List<BankEntry>> fitting = new LinkedHashSet<>();
        List<UnclearFileException> misfits = new ArrayList<>();
        for (BankOptions.Minus minus : meanings) {
            for (BankOptions.ChargedFee fee : fees) {
                List<BankEntry> entries = entries(minus, fee);
                try {
                    fitting.add(checked(entries));
                } catch (UnclearFileException misfit) {
                    misfits.add(misfit);
                }
            }
        }
        if (fitting.isEmpty()) {
            throw misfits.get(0);
        }
        if (fitting.size() > 1) {
            throw new UnclearFileException(
                    meanings.size() > 1
                            ? "a minus in a debit or credit may reverse it, or only repeat"
                                    + " its side; use --minus reverses or --minus ignored"
                            : "a fee may be charged or returned; name the sign of a"
                                    + " charged one with --charged-fee positive or --charged-fee"
                                    + " negative");
        }
        return fitting.iterator().next();
    }

    /** A fee on money that comes in is charged, and so tells the sign of all charged fees. */
    private List<BankOptions.ChargedFee> fees() throws UnclearFileException {
        Set<Boolean> all = new HashSet<>();
        Set<Boolean> onIncome = new HashSet<>();
        for (int i = 0; i < amounts.size(); i++) {
            Row row = rows.bookings().get(i);
            if (WrittenAmount.isFilled(heading.cell(row, Column.FEE))) {
                boolean isNegative = written(row, Column.FEE).orElseThrow().isNegative();
                all.add(isNegative);
                if (signs.value(amounts.get(i), BankOptions.Minus.IGNORED, decimal)
                                .signum()
                        > 0) {
                    onIncome.add(isNegative);
                }
            }
        }
        if (options.chargedFee.isPresent() || heading.has(Column.NET) || !all.contains(true)) {
            return List.of(options.chargedFee.orElse(BankOptions.ChargedFee.POSITIVE));
        }
        return onIncome.size() == 1 && (all.size() == 1 || !onIncome.contains(true))
                ? List.of(onIncome.contains(true) ? BankOptions.ChargedFee.NEGATIVE : BankOptions.ChargedFee.POSITIVE)
                : List.of(BankOptions.ChargedFee.POSITIVE, BankOptions.ChargedFee.NEGATIVE);
    }

    private List<BankEntry> entries(BankOptions.Minus minus, BankOptions.ChargedFee charged)
            throws UnclearFileException {
        List<BankEntry> entries = new ArrayList<>();
        boolean ignoresNet = !heading.has(Column.FEE) && balancesJudgeNet(minus);
        for (int i = 0; i < amounts.size(); i++) {
            Row row = rows.bookings().get(i);
            BigDecimal amount = signs.value(amounts.get(i), minus, decimal);
            entries.add(new BankEntry(
                    row.number(),
                    heading.isOfPayments() ? LocalDate.EPOCH : order.read(row.number(), heading.cell(row, Column.DATE)),
                    heading.cell(row, Column.REFERENCE),
                    heading.namesAccounts() ? "" : heading.cell(row, Column.ID),
                    heading.cell(row, Column.DESCRIPTION),
                    heading.cell(row, Column.PARTY),
                    amount,
                    fee(row, amount, ignoresNet ? Optional.empty() : net(row, amount), charged),
                    currency(row, amounts.get(i).amount()),
                    value(row, Column.BALANCE)));
        }
        if (entries.size() > 1
                && entries.get(0).date().isAfter(entries.get(entries.size() - 1).date())) {
            Collections.reverse(entries);
        }
        return entries;
    }

    /** A net amount may only lack the tax. Running balances show that from the second such row of a currency on. */
    private boolean balancesJudgeNet(BankOptions.Minus minus) throws UnclearFileException {
        Set<String> currencies = new HashSet<>();
        for (int i = 0; i < amounts.size(); i++) {
            Row row = rows.bookings().get(i);
            BigDecimal amount = signs.value(amounts.get(i), minus, decimal);
            if (net(row, amount).filter(net -> net.compareTo(amount) != 0).isPresent()
                    && written(row, Column.BALANCE).isPresent()
                    && !currencies.add(currency(row, amounts.get(i).amount()))) {
                return true;
            }
        }
        return false;
    }

    /** The net amount with the sign of the account's change. If neither has a sign, it has the side of the amount. */
    private Optional<BigDecimal> net(Row row, BigDecimal amount) throws UnclearFileException {
        boolean isUnsignedDebit = amount.signum() < 0
                && written(row, Column.AMOUNT).filter(WrittenAmount::isNegative).isEmpty();
        return value(row, Column.NET)
                .map(net -> options.flips() || (isUnsignedDebit && net.signum() > 0) ? net.negate() : net);
    }

    /** A net amount proves the fee, and tells its sign unless an option does. */
    private BigDecimal fee(Row row, BigDecimal amount, Optional<BigDecimal> net, BankOptions.ChargedFee charged)
            throws UnclearFileException {
        BigDecimal written = value(row, Column.FEE).orElse(BigDecimal.ZERO);
        BigDecimal fee = switch (charged) {
            case POSITIVE -> written;
            case NEGATIVE -> written.negate();
            case INCLUDED -> BigDecimal.ZERO;
        };
        BigDecimal difference = net.map(amount::subtract).orElse(fee);
        if (difference.compareTo(fee) == 0
                || (options.chargedFee.isEmpty() && difference.compareTo(fee.negate()) == 0)) {
            return difference;
        }
        throw new UnclearFileException(
                row.number(),
                "the amount and the fee do not give the net amount " + heading.cell(row, Column.NET)
                        + feeAdvice()
                        + ". --column net= leaves out this check");
    }

    private String feeAdvice() {
        return heading.has(Column.NET) && !heading.has(Column.FEE)
                ? "; name the column of the fee with --column fee=NAME"
                : "";
    }

    /** Checks the stated balances. A day's rows may be written newest first, or in no order. */
    private List<BankEntry> checked(List<BankEntry> entries) throws UnclearFileException {
        stated.check(entries);
        List<BankEntry> reversed = new ArrayList<>(entries);
        Collections.reverse(reversed);
        // The balance of a card may count the debt; that is safe only if the direction is known.
        for (int sign : signs.namesSides() || options.flip != null ? List.of(1, -1) : List.of(1)) {
            if (RunningBalance.misfit(entries, sign).isEmpty()) {
                return entries;
            }
            if (isOneDay(entries) && RunningBalance.misfit(reversed, sign).isEmpty()) {
                return reversed;
            }
            if (RunningBalance.fitsInAnyOrder(entries, sign)) {
                return entries;
            }
        }
        BankEntry misfit = RunningBalance.misfit(entries, 1).orElseThrow();
        throw new UnclearFileException(
                misfit.line(),
                "the balance "
                        + misfit.balance().orElseThrow()
                        + " does not follow from the rows before it"
                        + (RunningBalance.misfit(entries, -1).isEmpty()
                                ? "; use --flip if positive amounts go out"
                                : "; a row is missing or misread" + feeAdvice()
                                        + ". --column balance= leaves out this check"));
    }

    private static boolean isOneDay(List<BankEntry> entries) {
        return entries.get(0).date().equals(entries.get(entries.size() - 1).date());
    }

    private Optional<WrittenAmount> written(Row row, Column column) throws UnclearFileException {
        String cell = heading.cell(row, column);
        return cell.chars().anyMatch(Character::isDigit)
                ? Optional.of(WrittenAmount.of(row.number(), cell))
                : Optional.empty();
    }

    private Optional<BigDecimal> value(Row row, Column column) throws UnclearFileException {
        Optional<WrittenAmount> amount = written(row, column);
        return amount.isPresent() ? Optional.of(amount.get().value(decimal)) : Optional.empty();
    }

    private String currency(Row row, WrittenAmount amount) throws UnclearFileException {
        return amount.currency(Optional.of(heading.cell(row, Column.CURRENCY))
                .filter(code -> !code.isEmpty())
                .or(heading::currency)
                .or(() -> options.currency));
    }
}
