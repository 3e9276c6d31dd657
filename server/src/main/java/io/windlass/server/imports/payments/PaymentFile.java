package io.windlass.server.imports.payments;

import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.server.imports.rows.FileEncoding;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the payments of a file in a known format, one by one. */
public final class PaymentFile implements Closeable {
    private static final Map<String, String> CURRENCY_SIGNS = Map.of("€", "EUR", "£", "GBP");

    private final PaymentFormat format;
    private final CsvReader rows;

    /** Opens a file with the given format. */
    public PaymentFile(Path file, PaymentFormat format) throws IOException {
        this.format = format;
        this.rows = FileEncoding.csv(file, format.charset()).rows(format.separator());
    }

    /** The next line, empty at the end; titles, totals and empty rows are skipped. */
    public Optional<PaymentLine> next() throws IOException {
        Optional<Row> row = rows.next();
        while (row.isPresent() && format.isBesideThePayments(row.get())) {
            row = rows.next();
        }
        return row.map(this::line);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }

    private PaymentLine line(Row row) {
        if (!row.isWhole()) {
            return new PaymentLine.Unreadable(row.number(), "the quotes do not match");
        }
        String currency = Normalizer.normalize(cell(row, PaymentColumn.CURRENCY), Normalizer.Form.NFKC)
                .toUpperCase(Locale.ROOT);
        if (cell(row, PaymentColumn.ID).isEmpty()) {
            return new PaymentLine.Unreadable(
                    row.number(), row.cells().size() + " fields, not from,to,amount,currency,id[,time]");
        }
        if (!currency.matches(".*[\\p{L}\\p{Sc}].*")) {
            return new PaymentLine.Unreadable(
                    row.number(),
                    "the currency is " + currency + "; an amount with the file's separator in it needs quotes");
        }
        return new PaymentLine.Transfer(
                row.number(),
                cell(row, PaymentColumn.FROM),
                cell(row, PaymentColumn.TO),
                DecimalMark.plain(cell(row, PaymentColumn.AMOUNT), format.decimal()),
                CURRENCY_SIGNS.getOrDefault(currency, currency),
                cell(row, PaymentColumn.ID));
    }

    private String cell(Row row, PaymentColumn column) {
        return format.heading().cell(row, column);
    }
}
