package io.windlass.server.imports;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.payments.DecimalMark;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads a table of one account's movements as banks export it, or one with from and to columns. */
record BankFile(BankHeading heading, BankOptions options) {
    private static final int PARTY_CHARS_MAX = 60;
    private static final Pattern OUT =
            Pattern.compile("(?i)d|dr|db|dbit|debit|s|soll|af|out|withdrawal");
    private static final Pattern IN =
            Pattern.compile("(?i)c|cr|crdt|credit|h|haben|bij|in|deposit");
    private static final Pattern UNBOOKED =
            Pattern.compile("(?i)pending|reverted|declined|failed|cancell?ed|vorgemerkt");
    private static final Pattern TOTAL =
            Pattern.compile("(?is).*(total|\\bsum|balance|saldo|kontostand).*");

    /** Reads all bookings; empty if no heading names amounts. */
    static Optional<List<ImportedTransfer>> read(Path file, Charset charset, BankOptions options)
            throws IOException {
        CsvFile csv = FileEncoding.csv(file, charset);
        var header = csv.header(row -> withAmounts(row).filter(one -> one.has(Column.DATE)));
        if (header.isPresent()) {
            try (CsvReader rows = csv.rowsBelow(header.get())) {
                return Optional.of(new BankFile(header.get().columns(), options).read(rows));
            }
        }
        var undated = csv.header(BankFile::withAmounts);
        if (undated.isPresent()) {
            throw new UnclearFileException(
                    undated.get().row().number(), "the heading has no column date");
        }
        return Optional.empty();
    }

    private static Optional<BankHeading> withAmounts(Row row) {
        return Optional.of(BankHeading.of(row))
                .filter(one -> one.hasAmounts() && !one.has(Column.LATITUDE));
    }

    private List<ImportedTransfer> read(CsvReader reader) throws IOException {
        List<Row> rows = new ArrayList<>();
        TreeMap<Long, String> dates = new TreeMap<>();
        DecimalMark mark = new DecimalMark();
        for (Optional<Row> next = reader.next(); next.isPresent(); next = reader.next()) {
            Row row = next.get();
            if (isBooking(row)) {
                rows.add(row);
                dates.put(row.number(), heading.cell(row, Column.DATE));
                WrittenAmount amount = amount(row);
                amount.teach(mark, currency(row, amount));
            }
        }
        char decimal = mark.found(options.decimal);
        DateOrder order = options.dates.isPresent() ? options.dates.get() : DateOrder.of(dates);
        List<ImportedTransfer> bookings = new ArrayList<>();
        for (Row row : rows) {
            ImportedTransfer booking =
                    booking(row, order.read(row.number(), dates.get(row.number())), decimal);
            bookings.add(booking);
            fee(row, booking, decimal).ifPresent(bookings::add);
        }
        bookings.removeIf(booking -> booking.amount().signum() == 0);
        if (bookings.size() > 1
                && bookings.get(0).date().isAfter(bookings.get(bookings.size() - 1).date())) {
            Collections.reverse(bookings);
        }
        return bookings;
    }

    /** False for notes, totals, a repeated heading, and payments that the bank has not booked. */
    private boolean isBooking(Row row) throws UnclearFileException {
        if (!row.isWhole()) {
            throw new UnclearFileException(row.number(), "the quotes do not match");
        }
        if (row.cells().size() > heading.row().cells().size()) {
            throw new UnclearFileException(
                    row.number(),
                    "more cells than the heading has; a cell with the separator needs quotes");
        }
        String amounts =
                heading.cell(row, Column.AMOUNT)
                        + heading.cell(row, Column.DEBIT)
                        + heading.cell(row, Column.CREDIT);
        String date = heading.cell(row, Column.DATE);
        boolean isDated = DateOrder.DMY.parse(date).or(() -> DateOrder.MDY.parse(date)).isPresent();
        boolean isTotal = TOTAL.matcher(String.join(" ", row.cells())).matches();
        boolean hasDigits = date.chars().anyMatch(Character::isDigit);
        boolean isNote = amounts.isEmpty() ? isTotal || !isDated : isTotal && !hasDigits;
        return !isNote
                && !row.cells().equals(heading.row().cells())
                && !UNBOOKED.matcher(heading.cell(row, Column.STATUS)).matches();
    }

    /** The amount of a row, negative if the money goes out. */
    private WrittenAmount amount(Row row) throws UnclearFileException {
        if (!heading.has(Column.AMOUNT)) {
            boolean isDebit = isFilled(heading.cell(row, Column.DEBIT));
            if (isDebit && isFilled(heading.cell(row, Column.CREDIT))) {
                throw new UnclearFileException(
                        row.number(), "both debit and credit have an amount");
            }
            isDebit |= heading.cell(row, Column.CREDIT).isEmpty();
            return signed(row, isDebit ? Column.DEBIT : Column.CREDIT, isDebit);
        }
        String side = heading.cell(row, heading.has(Column.SIDE) ? Column.SIDE : Column.TYPE);
        boolean isOut = OUT.matcher(side).matches();
        if (heading.has(Column.SIDE) && !isOut && !IN.matcher(side).matches()) {
            throw new UnclearFileException(
                    row.number(), "\"" + side + "\" is neither debit nor credit");
        }
        return signed(row, Column.AMOUNT, isOut);
    }

    private WrittenAmount signed(Row row, Column column, boolean isOut)
            throws UnclearFileException {
        WrittenAmount amount = WrittenAmount.of(row.number(), heading.cell(row, column));
        return new WrittenAmount(
                amount.line(), amount.digits(), isOut || amount.isNegative(), amount.commodity());
    }

    private static boolean isFilled(String amount) {
        return amount.chars().anyMatch(one -> Character.digit(one, 10) > 0);
    }

    private String currency(Row row, WrittenAmount amount) throws UnclearFileException {
        return amount.currency(
                Optional.of(heading.cell(row, Column.CURRENCY))
                        .filter(code -> !code.isEmpty())
                        .or(heading::currency)
                        .or(() -> options.currency));
    }

    private ImportedTransfer booking(Row row, LocalDate date, char decimal)
            throws UnclearFileException {
        WrittenAmount amount = amount(row);
        boolean isOut = amount.isNegative();
        String own = options.account;
        // The prefix ensures that a payer's name never matches an existing customer.
        String party = BookImport.shortened(heading.cell(row, Column.PARTY), PARTY_CHARS_MAX);
        String other = (isOut ? "expenses:" : "income:") + (party.isEmpty() ? "unknown" : party);
        if (heading.has(Column.FROM) && heading.has(Column.TO)) {
            own = heading.cell(row, Column.TO);
            other = heading.cell(row, Column.FROM);
        }
        if (own.isEmpty() || other.isEmpty()) {
            throw new UnclearFileException(row.number(), "an account is missing");
        }
        return new ImportedTransfer(
                row.number(),
                date,
                heading.cell(row, Column.REFERENCE),
                heading.cell(row, Column.DESCRIPTION),
                isOut ? own : other,
                isOut ? other : own,
                amount.value(decimal).abs(),
                currency(row, amount));
    }

    private Optional<ImportedTransfer> fee(Row row, ImportedTransfer of, char decimal)
            throws UnclearFileException {
        if (!isFilled(heading.cell(row, Column.FEE))) {
            return Optional.empty();
        }
        String payer =
                heading.has(Column.FROM) && heading.has(Column.TO) ? of.from() : options.account;
        return Optional.of(
                new ImportedTransfer(
                        of.line(),
                        of.date(),
                        of.reference(),
                        of.description(),
                        payer,
                        "expenses:fees",
                        signed(row, Column.FEE, true).value(decimal).abs(),
                        of.currency()));
    }
}
