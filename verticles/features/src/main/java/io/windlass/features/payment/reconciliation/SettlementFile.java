package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.SettlementItem.Kind;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final char[] SEPARATORS = {';', ',', '\t', '|'};
    private static final int HEADING_MAX = 30;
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
        String text = decode(bytes);
        String trouble = "the file has no heading with a reference and an amount: send it as CSV";
        for (char separator : SEPARATORS) {
            List<List<String>> rows = rows(text, separator);
            for (int i = 0; i < Math.min(HEADING_MAX, rows.size()); i++) {
                SettlementColumns columns = new SettlementColumns(rows.get(i));
                if (columns.isHeading()) {
                    return new SettlementFile(lines(columns, rows, i), "");
                }
                if (columns.lacksMetadata()) {
                    trouble =
                            "Stripe's report has no payment ids: export it with the columns"
                                    + " payment_metadata[payment_id]"
                                    + " and refund_metadata[refund_id]";
                }
            }
        }
        return new SettlementFile(List.of(), trouble);
    }

    boolean isReadable() {
        return trouble.isEmpty();
    }

    private static List<Line> lines(
            SettlementColumns columns, List<List<String>> rows, int headingIndex) {
        List<Line> lines = new ArrayList<>();
        Map<String, Integer> reversals = new HashMap<>();
        for (int i = headingIndex + 1; i < rows.size(); i++) {
            List<String> row = rows.get(i);
            Optional<Line> line =
                    row.equals(rows.get(headingIndex))
                            ? Optional.empty()
                            : columns.line(row, i + 1);
            line.ifPresent(lines::add);
            if (line.isPresent() && columns.isReversal(row)) {
                reversals.merge(line.get().name(), 1, Integer::sum);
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

    /** Cells may stand in quotes, and then hold separators, line feeds and doubled quotes. */
    private static List<List<String>> rows(String text, char separator) {
        List<List<String>> rows = new ArrayList<>();
        List<String> row = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' && (isQuoted || isBlank(cell))) {
                boolean isDoubled = isQuoted && i + 1 < text.length() && text.charAt(i + 1) == '"';
                if (isDoubled) {
                    cell.append(c);
                    i++;
                } else {
                    cell.setLength(isQuoted ? cell.length() : 0);
                    isQuoted = !isQuoted;
                }
            } else if (isQuoted || (c != separator && c != '\n' && c != '\r')) {
                cell.append(c);
            } else if (c != '\r' || !text.startsWith("\n", i + 1)) {
                row.add(cell.toString());
                cell.setLength(0);
                if (c != separator) {
                    rows.add(row);
                    row = new ArrayList<>();
                }
            }
        }
        row.add(cell.toString());
        rows.add(row);
        return rows;
    }

    /** Looks from the end, so that a long cell is not read again for each of its quotes. */
    private static boolean isBlank(StringBuilder cell) {
        int end = cell.length();
        while (end > 0 && cell.charAt(end - 1) == ' ') {
            end--;
        }
        return end == 0;
    }

    private static String decode(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << Byte.SIZE | (bytes[1] & 0xFF);
        if (first == 0xFFFE || ((first & 0xFF) == 0 && first != 0)) {
            return new String(bytes, StandardCharsets.UTF_16LE).replace("\uFEFF", "");
        }
        if (first == 0xFEFF) {
            return new String(bytes, StandardCharsets.UTF_16BE).replace("\uFEFF", "");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .replace("\uFEFF", "");
        } catch (CharacterCodingException notUtf8) {
            return new String(bytes, Charset.forName("windows-1252"));
        }
    }
}
