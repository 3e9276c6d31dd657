package io.windlass.server.imports.payments;

import io.windlass.server.imports.rows.CsvRowReader;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.Row;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The format of a payment file.
 *
 * @param charset its encoding
 * @param separator the cell separator
 * @param heading the column positions
 * @param firstLine the number of the first line that may be a payment
 * @param decimal the decimal mark
 */
public record PaymentFormat(
        Charset charset, char separator, ColumnPositions heading, long firstLine, char decimal) {
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** The number of required columns: all but the time. */
    private static final int COLUMNS_MIN = 5;

    /** The rows allowed above the heading, for a title and notes. */
    private static final int ROWS_ABOVE = 30;

    /** Matches the first cell of a summary row below the payments. */
    private static final Pattern TOTAL =
            Pattern.compile("|(grand |sub-?)?total.*|sum|balance.*", Pattern.CASE_INSENSITIVE);

    /** The file that a spreadsheet writes may begin with a line that names the separator. */
    private static final String SEPARATOR_LINE = "sep=";

    /**
     * Finds the format of a file; reads all of it.
     *
     * @throws UnclearFileException if there is more than one way to read it
     */
    public static PaymentFormat of(Path file, Hints hints) throws IOException {
        Charset charset =
                hints.encoding().isPresent() ? hints.encoding().get() : FileEncoding.of(file);
        PaymentFormat table = table(file, charset);
        char decimal = table.decimalMark(file, hints);
        return new PaymentFormat(charset, table.separator, table.heading, table.firstLine, decimal);
    }

    /** Whether the file has a time column. */
    public boolean hasTimes() {
        return heading.hasTimes();
    }

    /** Whether a row is a total, a note or a repeated heading instead of a payment. */
    boolean isBesideThePayments(Row row) {
        if (row.number() < firstLine) {
            return true;
        }
        boolean isTotal =
                row.isWhole()
                        && row.cells().size() > 1
                        && heading.cell(row, PaymentColumn.TO).isEmpty()
                        && heading.cell(row, PaymentColumn.ID).isEmpty()
                        && TOTAL.matcher(row.cell(0)).matches();
        return isTotal || heading.isRepeatedBy(row);
    }

    private static PaymentFormat table(Path file, Charset charset) throws IOException {
        List<Character> separators = named(file, charset).map(List::of).orElse(SEPARATORS);
        for (char separator : separators) {
            Optional<PaymentFormat> found = withHeading(file, charset, separator);
            if (found.isPresent()) {
                return found.get();
            }
        }
        for (char separator : separators) {
            Optional<PaymentFormat> found = withoutHeading(file, charset, separator);
            if (found.isPresent()) {
                return found.get();
            }
        }
        return new PaymentFormat(charset, separators.get(0), ColumnPositions.USUAL, 1, '.');
    }

    private static Optional<Character> named(Path file, Charset charset) throws IOException {
        try (BufferedReader text = FileEncoding.reader(file, charset)) {
            String line = Optional.ofNullable(text.readLine()).orElse("").replace("\uFEFF", "");
            boolean isNamed =
                    line.startsWith(SEPARATOR_LINE) && line.length() > SEPARATOR_LINE.length();
            return isNamed ? Optional.of(line.charAt(SEPARATOR_LINE.length())) : Optional.empty();
        }
    }

    private static Optional<PaymentFormat> withHeading(Path file, Charset charset, char separator)
            throws IOException {
        try (CsvRowReader rows = new CsvRowReader(file, charset, separator)) {
            for (int i = 0; i < ROWS_ABOVE; i++) {
                Optional<Row> row = rows.next();
                Optional<ColumnPositions> heading =
                        row.isPresent() ? ColumnPositions.of(row.get()) : Optional.empty();
                if (heading.isPresent()) {
                    long next = row.get().number() + 1;
                    return Optional.of(
                            new PaymentFormat(charset, separator, heading.get(), next, '.'));
                }
            }
            return Optional.empty();
        }
    }

    /**
     * Accepts only a file that begins with payments: an unrecognized heading may mean that the
     * columns are in another order.
     */
    private static Optional<PaymentFormat> withoutHeading(
            Path file, Charset charset, char separator) throws IOException {
        try (CsvRowReader rows = new CsvRowReader(file, charset, separator)) {
            Optional<Row> first = rows.next();
            if (first.isEmpty() || first.get().cells().size() < COLUMNS_MIN) {
                return Optional.empty();
            }
            Row row = first.get();
            if (row.cells().stream().noneMatch(cell -> cell.matches(".*[0-9].*"))) {
                throw new UnclearFileException(
                        row.number(),
                        "the heading "
                                + String.join(String.valueOf(separator), row.cells())
                                + " is unknown; "
                                + ColumnPositions.NAME_THEM);
            }
            return Optional.of(
                    new PaymentFormat(charset, separator, ColumnPositions.USUAL, 1, '.'));
        }
    }

    private char decimalMark(Path file, Hints hints) throws IOException {
        DecimalMark mark = new DecimalMark();
        try (CsvRowReader rows = new CsvRowReader(file, charset, separator)) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                if (row.get().isWhole() && !isBesideThePayments(row.get())) {
                    String currency = heading.cell(row.get(), PaymentColumn.CURRENCY);
                    mark.learn(row.get(), heading.cell(row.get(), PaymentColumn.AMOUNT), currency);
                }
            }
        }
        return mark.found(hints.decimal());
    }
}
