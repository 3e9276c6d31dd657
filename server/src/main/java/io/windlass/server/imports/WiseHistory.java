package io.windlass.server.imports;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads Wise's list of transfers, whose rows have a source and a target in place of a signed
 * amount.
 */
record WiseHistory(List<String> names, BankOptions options) {
    private static final List<String> NEEDED =
            List.of("status", "direction", "sourceamountafterfees", "targetamountafterfees");

    /** Empty for any other file. */
    static Optional<Book> read(CsvFile csv, BankOptions options) throws IOException {
        var header = csv.header(row -> Optional.of(
                        row.cells().stream().map(BankHeading::letters).toList())
                .filter(names -> names.containsAll(NEEDED)));
        if (header.isEmpty()) {
            return Optional.empty();
        }
        WiseHistory history = new WiseHistory(header.get().columns(), options);
        List<ImportedTransfer> transfers = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        try (CsvReader rows = csv.rowsBelow(header.get())) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                if (!transfers.addAll(history.transfers(row.get()))) {
                    skipped.add(Book.skip(row.get().number(), history.cell(row.get(), "status")));
                }
            }
        }
        return Optional.of(new Book(
                Book.Kind.UNCHECKED,
                transfers,
                List.of("format: Wise's list of transfers; OUT books the source"
                        + " and its fee, IN the target, NEUTRAL both"),
                skipped));
    }

    private List<ImportedTransfer> transfers(Row row) throws UnclearFileException {
        if (!row.isWhole()) {
            throw new UnclearFileException(row.number(), "the quotes do not match");
        }
        if (row.cells().isEmpty() || !BankWords.isBooked(row.number(), cell(row, "status"), options)) {
            return List.of();
        }
        if (cell(row, "status").equalsIgnoreCase("refunded") && !options.books("refunded")) {
            throw new UnclearFileException(
                    row.number(),
                    "REFUNDED does not tell whether the row is the payment or its refund;"
                            + " import Wise's statement, or use --skip REFUNDED");
        }
        return switch (cell(row, "direction")) {
            case "OUT" -> side(row, "source", "target").transfers(options.account);
            case "IN" -> side(row, "target", "source").transfers(options.account);
            case "NEUTRAL" ->
                Stream.of(side(row, "source", "target"), side(row, "target", "source"))
                        .flatMap(side ->
                                side
                                        .transfers(options.account, JournalTransaction.CONVERSION, options.account)
                                        .stream())
                        .toList();
            default ->
                throw new UnclearFileException(row.number(), "\"" + cell(row, "direction") + "\" is no direction");
        };
    }

    /** The target amount is what has arrived, so only the source has a fee on top. */
    private BankEntry side(Row row, String own, String other) throws UnclearFileException {
        boolean isOut = own.equals("source");
        BigDecimal amount = BankStatements.amount(cell(row, own + "amountafterfees"));
        String fee = isOut ? cell(row, "sourcefeeamount") : "";
        String date = cell(row, "finishedon").isEmpty() ? cell(row, "createdon") : cell(row, "finishedon");
        return new BankEntry(
                row.number(),
                DateOrder.YMD.read(row.number(), date),
                cell(row, "id"),
                cell(row, "id"),
                cell(row, "reference"),
                cell(row, other + "name"),
                isOut ? amount.negate() : amount,
                fee.isEmpty() ? BigDecimal.ZERO : BankStatements.amount(fee),
                cell(row, own + "currency"),
                Optional.empty());
    }

    private String cell(Row row, String name) {
        return row.cell(names.indexOf(name));
    }
}
