package io.windlass.server.imports.rows;

import io.windlass.base.csv.Row;
import java.text.Normalizer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Infers from all amounts of a file whether the decimal mark is a point or a comma.
 *
 * <p>If an amount has both marks, the last one is the decimal mark. So is a single mark that is not
 * followed by exactly three digits. A repeated mark separates thousands. Only amounts like {@code
 * 1.250} and {@code 1,250} are ambiguous.
 */
public final class DecimalMark {
    private static final int DIGITS_OF_THOUSANDS = 3;

    /** Currencies of ISO 4217 that have three decimals. */
    private static final Set<String> THOUSANDTHS = Set.of("BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND");

    /** A currency before or after the digits. */
    private static final Pattern CURRENCY =
            Pattern.compile("^([A-Z]{3}|[A-Z]{0,2}\\p{Sc})\\p{Z}*|\\p{Z}*([A-Z]{3}|\\p{Sc})$");

    /** Characters that only ever separate thousands. */
    private static final Pattern GROUPING = Pattern.compile("(?<=[0-9])[\\p{Z}'\u2019](?=[0-9])");

    private static final Pattern PLAIN = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9][0-9.,]*");

    private OptionalLong pointLine = OptionalLong.empty();
    private OptionalLong commaLine = OptionalLong.empty();
    private Optional<Row> unclear = Optional.empty();
    private String unclearAmount = "";

    /** Learns from the amount of a row. */
    public void learn(Row row, String amount, String currency) {
        String text = digitsAndMarks(amount);
        if (!NUMBER.matcher(text).matches()) {
            return;
        }
        int point = text.lastIndexOf('.');
        int comma = text.lastIndexOf(',');
        int last = Math.max(point, comma);
        if (last < 0) {
            return;
        }
        char mark = text.charAt(last);
        boolean isAlone = Math.min(point, comma) < 0;
        boolean isRepeated = text.indexOf(mark) != last;
        if (isAlone && isRepeated) {
            decide(mark == '.' ? ',' : '.', row.number());
        } else if (isAlone && isThousands(text, last) && !THOUSANDTHS.contains(currency)) {
            unclear = unclear.or(() -> Optional.of(row));
            unclearAmount = unclearAmount.isEmpty() ? amount : unclearAmount;
        } else {
            decide(mark, row.number());
        }
    }

    /**
     * The file's decimal mark: {@code said} if the user chose one, a point if no amount has any.
     */
    public char found(Optional<Character> said) throws UnclearFileException {
        if (said.isPresent()) {
            if (said.get() != '.' && said.get() != ',') {
                throw new UnclearFileException("--decimal is . or ,");
            }
            OptionalLong other = said.get() == '.' ? commaLine : pointLine;
            if (other.isPresent()) {
                throw new UnclearFileException(other.getAsLong(), "the decimal mark is not " + said.get());
            }
            return said.get();
        }
        if (pointLine.isPresent() && commaLine.isPresent()) {
            throw new UnclearFileException("lines "
                    + pointLine.getAsLong()
                    + " and "
                    + commaLine.getAsLong()
                    + " have different decimal marks; write all amounts like 1250.00");
        }
        if (commaLine.isPresent()) {
            return ',';
        }
        if (pointLine.isEmpty() && unclear.isPresent()) {
            throw new UnclearFileException(
                    unclear.get().number(),
                    "the amount "
                            + unclearAmount
                            + " may be thousands or have three decimals; use --decimal . or"
                            + " --decimal ,");
        }
        return '.';
    }

    /** Converts an amount to the node's format; invalid text is left for the node to report. */
    public static String plain(String amount, char mark) {
        String digits =
                digitsAndMarks(amount).replace(mark == '.' ? "," : ".", "").replace(mark, '.');
        return PLAIN.matcher(digits).matches() ? digits : amount;
    }

    /** Strips currencies and thousands separators, and normalizes full-width digits. */
    private static String digitsAndMarks(String amount) {
        String usual = Normalizer.normalize(amount, Normalizer.Form.NFKC);
        String number = CURRENCY.matcher(usual).replaceAll("").replace('\u2212', '-');
        return GROUPING.matcher(number).replaceAll("");
    }

    private static boolean isThousands(String text, int mark) {
        int before = text.replaceFirst("^-", "").length() - (text.length() - mark);
        boolean isGroup = text.length() - mark - 1 == DIGITS_OF_THOUSANDS;
        boolean isFraction = text.replaceFirst("^-", "").startsWith("0");
        return isGroup && !isFraction && before > 0 && before <= DIGITS_OF_THOUSANDS;
    }

    private void decide(char mark, long line) {
        if (mark == '.') {
            pointLine = pointLine.isPresent() ? pointLine : OptionalLong.of(line);
        } else {
            commaLine = commaLine.isPresent() ? commaLine : OptionalLong.of(line);
        }
    }
}
