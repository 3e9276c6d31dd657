package io.windlass.features.payment.reconciliation;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.CsvReader;
import io.windlass.base.csv.Row;
import io.windlass.base.csv.TextEncoding;
import io.windlass.features.payment.state.SettlementItem.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A settlement file as people save it: with any separator, in the encodings of spreadsheets, with
 * titles above the heading and sums below. Read before a request becomes a command.
 *
 * @param lines the charges and refunds
 * @param trouble why the file cannot be read; empty if it can
 */
record SettlementFile(List<Line> lines, String trouble) {
    private static final int DIGITS_MAX = 15;
    private static final int AMOUNT_CHARS_MAX = 60;

    /** A sign or a currency, but no part of a spreadsheet's error such as {@code #DIV/0!}. */
    private static final String AFFIX = "[^0-9#!:%]*?";

    /** Digits and their marks between affixes. The dot of {@code Fr.} or {@code kr.} is no mark. */
    private static final Pattern AMOUNT =
            Pattern.compile(AFFIX + "((?:(?<!\\p{L})[.,])?[0-9](?:[0-9.,'’\\h]*[0-9])?)" + AFFIX);

    /**
     * A line of the file.
     *
     * @param row its number in a spreadsheet, from 1
     * @param amount the text of the cell
     * @param currency empty if the file has no such column
     */
    record Line(
            int row,
            Kind kind,
            String reference,
            String amount,
            String currency,
            boolean isFailed) {
        private String name() {
            return kind.word() + " " + reference;
        }

        private Line failed() {
            return new Line(row, kind, reference, amount, currency, true);
        }
    }

    static SettlementFile read(byte[] bytes) {
        String text = TextEncoding.decode(bytes, Charset.forName("windows-1252"));
        CsvFile csv =
                new CsvFile(
                        () -> new BufferedReader(new StringReader(text)), CsvFile.Quotes.LENIENT);
        try {
            var header = header(csv, SettlementColumns::isHeading);
            if (header.isPresent()) {
                return new SettlementFile(lines(csv, header.get()), "");
            }
            return new SettlementFile(
                    List.of(),
                    header(csv, SettlementColumns::lacksMetadata).isPresent()
                            ? "Stripe's report has no payment ids: export it with the columns"
                                    + " payment_metadata[payment_id]"
                                    + " and refund_metadata[refund_id]"
                            : "the file has no heading with a reference and an amount: send it"
                                    + " as CSV");
        } catch (IOException | UncheckedIOException unreadable) {
            return new SettlementFile(List.of(), "the file is not CSV: " + unreadable.getMessage());
        }
    }

    private static Optional<CsvFile.Header<SettlementColumns>> header(
            CsvFile csv, Predicate<SettlementColumns> wanted) throws IOException {
        return csv.header(row -> Optional.of(new SettlementColumns(row.cells())).filter(wanted));
    }

    boolean isReadable() {
        return trouble.isEmpty();
    }

    private static List<Line> lines(CsvFile csv, CsvFile.Header<SettlementColumns> header)
            throws IOException {
        SettlementColumns columns = header.columns();
        List<Line> lines = new ArrayList<>();
        Map<String, Integer> reversals = new HashMap<>();
        try (CsvReader rows = csv.rowsBelow(header)) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                List<String> cells = row.get().cells();
                Optional<Line> line =
                        cells.equals(header.row().cells())
                                ? Optional.empty()
                                : columns.line(cells, (int) row.get().number());
                line.ifPresent(lines::add);
                if (line.isPresent() && columns.isReversal(cells)) {
                    reversals.merge(line.get().name(), 1, Integer::sum);
                }
            }
        }
        // Each reversal makes one line of its entry a failed one, wherever that line stands.
        lines.replaceAll(
                line ->
                        !line.isFailed && reversals.merge(line.name(), -1, Integer::sum) >= 0
                                ? line.failed()
                                : line);
        return lines;
    }

    /** Parses an amount to unsigned minor units; empty if it is invalid. */
    static Optional<Long> units(String amount, int scale) {
        Matcher number = AMOUNT.matcher(amount);
        if (amount.length() > AMOUNT_CHARS_MAX || !number.matches()) {
            return Optional.empty();
        }
        String plain = number.group(1).replaceAll("[^0-9.,]", "");
        int mark = Math.max(plain.lastIndexOf('.'), plain.lastIndexOf(','));
        int behind = mark < 0 ? 0 : plain.length() - mark - 1;
        boolean isOnly = mark >= 0 && plain.indexOf(plain.charAt(mark)) == mark;
        boolean isDecimal = mark >= 0 && isOnly && (behind <= scale || behind != 3);
        String whole = (isDecimal ? plain.substring(0, mark) : plain).replaceAll("[.,]", "");
        String part = isDecimal ? plain.substring(mark + 1).replaceFirst("0+$", "") : "";
        String digits = whole + part + "0".repeat(Math.max(0, scale - part.length()));
        return digits.isEmpty() || part.length() > scale || digits.length() > DIGITS_MAX
                ? Optional.empty()
                : Optional.of(Long.parseLong(digits));
    }
}
