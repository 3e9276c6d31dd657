package io.windlass.server.imports.payments;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.UnclearFileException;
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
public record PaymentFormat(Charset charset, char separator, ColumnPositions heading, long firstLine, char decimal) {

    /** The number of required columns: all but the time. */
    private static final int COLUMNS_MIN = 5;

    /** Matches the first cell of a summary row below the payments. */
    private static final Pattern TOTAL =
            Pattern.compile("|(grand |sub-?)?total.*|sum|balance.*", Pattern.CASE_INSENSITIVE);

    /**
     * Finds the format of a file; reads all of it.
     *
     * @throws UnclearFileException if there is more than one way to read it
     */
    public static PaymentFormat of(Path file, Hints hints) throws IOException {
        Charset charset = hints.encoding().isPresent() ? hints.encoding().get() : FileEncoding.of(file);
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
        boolean isTotal = row.isWhole()
                && row.cells().size() > 1
                && heading.cell(row, PaymentColumn.TO).isEmpty()
                && heading.cell(row, PaymentColumn.ID).isEmpty()
                && TOTAL.matcher(row.cell(0)).matches();
        return isTotal || heading.isRepeatedBy(row);
    }

    private static PaymentFormat table(Path file, Charset charset) throws IOException {
        CsvFile csv = FileEncoding.csv(file, charset);
        Optional<CsvFile.Header<ColumnPositions>> header = csv.header(ColumnPositions::of);
        if (header.isPresent()) {
            long next = header.get().row().number() + 1;
            return new PaymentFormat(
                    charset, header.get().separator(), header.get().columns(), next, '.');
        }
        List<Character> separators = csv.separators();
        for (char separator : separators) {
            Optional<PaymentFormat> found = withoutHeading(file, charset, separator);
            if (found.isPresent()) {
                return found.get();
            }
        }
        return new PaymentFormat(charset, separators.get(0), ColumnPositions.USUAL, 1, '.');
    }

    /**
     * Accepts only a file that begins with payments: an unrecognized heading may mean that the
     * columns are in another order.
     */
    private static Optional<PaymentFormat> withoutHeading(Path file, Charset charset, char separator)
            throws IOException {
        try (CsvReader rows = FileEncoding.csv(file, charset).rows(separator)) {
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
            return Optional.of(new PaymentFormat(charset, separator, ColumnPositions.USUAL, 1, '.'));
        }
    }

    private char decimalMark(Path file, Hints hints) throws IOException {
        DecimalMark mark = new DecimalMark();
        try (CsvReader rows = FileEncoding.csv(file, charset).rows(separator)) {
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
