package io.windlass.features.payment.reconciliation;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.kernel.field.Read;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A settlement file as people save it: with any separator, in the encodings of spreadsheets, with
 * titles above the heading and sums below. It is read part by part, on a worker. Used once.
 */
final class SettlementFile {
    private final FileOptions options;
    private final TextParts parts = new TextParts();
    private final Set<Character> marks = new TreeSet<>();
    private Optional<CsvFile.Header<SettlementHeading>> header = Optional.empty();

    /** The sums that a row without a reference may be: of the entries, and of all rows. */
    private final BigDecimal[] sums = {BigDecimal.ZERO, BigDecimal.ZERO};

    SettlementFile(FileOptions options) {
        this.options = options;
    }

    /** The decimal mark that the request gives, or else the one that all amounts so far have. */
    Optional<Character> decimalMark() {
        return options.decimalMark().or(() -> marks.size() == 1 ? marks.stream().findFirst() : Optional.empty());
    }

    /**
     * The charges and refunds that end in the next bytes. The first bytes must hold the heading.
     */
    Read<List<SettlementColumns.Line>> read(byte[] bytes, boolean isLast) {
        String text = parts.decode(bytes, isLast);
        try {
            Optional<String> trouble = header.isEmpty() ? findHeading(csv(text)) : Optional.empty();
            if (trouble.isPresent()) {
                return Read.bad(Upload.UNREADABLE, "", trouble.get());
            }
            long before = parts.rows();
            Read<String> rows = parts.wholeRows(text, header.orElseThrow().separator(), isLast);
            return rows instanceof Read.Good<String> whole
                    ? lines(whole.value(), before)
                    : new Read.Bad<>(((Read.Bad<String>) rows).why());
        } catch (IOException | UncheckedIOException unreadable) {
            return Read.bad(Upload.UNREADABLE, "", "the file is not CSV: " + unreadable.getMessage());
        }
    }

    private static CsvFile csv(String text) {
        return new CsvFile(() -> new BufferedReader(new StringReader(text)), CsvFile.Quotes.LENIENT);
    }

    private Optional<String> findHeading(CsvFile csv) throws IOException {
        List<Predicate<SettlementHeading>> bestFirst = List.of(
                SettlementHeading::isHeading, SettlementHeading::isPartial, heading -> heading.cells.size() > 1);
        for (Predicate<SettlementHeading> wanted : bestFirst) {
            header = csv.header(row ->
                    Optional.of(new SettlementHeading(row.cells(), options)).filter(wanted));
            if (header.isPresent()) {
                return header.get().columns().trouble();
            }
        }
        return Optional.of("the file has no heading with a reference and an amount: send it as CSV");
    }

    private Read<List<SettlementColumns.Line>> lines(String text, long rowsBefore) throws IOException {
        CsvFile.Header<SettlementHeading> found = header.orElseThrow();
        SettlementColumns columns = new SettlementColumns(found.columns(), options);
        List<SettlementColumns.Line> lines = new ArrayList<>();
        try (CsvReader rows = csv(text).rows(found.separator())) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                long number = rowsBefore + row.get().number();
                if (number <= found.row().number()) {
                    continue;
                }
                Read<Optional<SettlementColumns.Line>> line = hasSwallowedRows(row.get(), found)
                        ? Read.bad(Upload.UNREADABLE, "", "a quote is not closed, so a cell contains further rows")
                        : columns.line(row.get(), number);
                if (line instanceof Read.Bad<Optional<SettlementColumns.Line>> bad) {
                    return new Read.Bad<>(Upload.unreadable(number, bad.why().detail()));
                }
                ((Read.Good<Optional<SettlementColumns.Line>>) line).value().ifPresent(lines::add);
            }
        }
        lines.forEach(line -> line.amount().decimalMark().ifPresent(marks::add));
        return Read.good(entries(lines));
    }

    /** A stray quote that a later one closes turns the rows between them into one cell. */
    private static boolean hasSwallowedRows(Row row, CsvFile.Header<SettlementHeading> header) {
        int amount = header.columns().amount;
        for (String cell : row.cells()) {
            if ((cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0)
                    && cell.lines()
                            .skip(1)
                            .map(line -> line.split(Pattern.quote(String.valueOf(header.separator())), -1))
                            .anyMatch(cells -> cells.length > Math.max(amount, 1)
                                    && SettledAmount.of(cells[amount].strip()).isPresent())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Leaves out skipped lines and sums. Any other row without a reference is named by its number.
     */
    private List<SettlementColumns.Line> entries(List<SettlementColumns.Line> lines) {
        List<SettlementColumns.Line> entries = new ArrayList<>();
        char fileMark = decimalMark().orElse('.');
        for (SettlementColumns.Line line : lines) {
            BigDecimal value = line.amount()
                    .value(line.amount().decimalMark().orElse(fileMark))
                    .orElse(BigDecimal.ZERO);
            BigDecimal signed = line.kind() == SettlementItem.Kind.REFUND ? value.negate() : value;
            boolean isEntry = line.verdict() != SettlementColumns.Verdict.SKIPPED;
            if (isEntry && line.reference().isEmpty() && Stream.of(sums).anyMatch(sum -> sum.compareTo(signed) == 0)) {
                continue;
            }
            sums[0] = line.verdict() == SettlementColumns.Verdict.SUCCEEDED ? sums[0].add(signed) : sums[0];
            sums[1] = sums[1].add(signed);
            if (isEntry) {
                String reference = line.reference().isEmpty() ? "row " + line.row() : line.reference();
                entries.add(new SettlementColumns.Line(
                        line.row(), line.kind(), reference, line.amount(), line.currency(), line.verdict()));
            }
        }
        return entries;
    }
}
