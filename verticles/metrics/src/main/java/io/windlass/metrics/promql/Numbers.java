package io.windlass.metrics.promql;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;

/** Numbers as Prometheus reads and writes them. */
public final class Numbers {

    private static final Pattern DECIMAL = Pattern.compile("[+-]?+(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?\\d++)?");
    private static final Pattern INFINITE = Pattern.compile("(?i)[+-]?inf(inity)?");

    private Numbers() {}

    /** A value of {@code le} or {@code quantile} as OpenMetrics spells it; any other text stays as it is. */
    public static String bound(String number) {
        if (INFINITE.matcher(number).matches()) {
            return number.startsWith("-") ? "-Inf" : "+Inf";
        }
        double value = DECIMAL.matcher(number).matches() ? Double.parseDouble(number) : Double.NaN;
        if (!Double.isFinite(value)) {
            return number;
        }
        BigDecimal shortest = new BigDecimal(plain(value)).stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent >= -4 && exponent < 6) {
            return shortest.toPlainString() + (shortest.scale() > 0 ? "" : ".0");
        }
        return shortest.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    /**
     * A sample as the HTTP API writes it: the shortest decimal, with an exponent if it is tiny or
     * huge.
     */
    public static String text(double value) {
        return text(value, 1e-6, 1e21);
    }

    /** A number as messages of Prometheus have it, in Go's format {@code %g}. */
    static String general(double value) {
        return text(value, 1e-4, 1e6);
    }

    /** The same with two digits, in Go's format {@code %.2g}. */
    static String rough(double value) {
        return Double.isFinite(value)
                ? text(
                        new BigDecimal(value)
                                .round(new MathContext(2, RoundingMode.HALF_EVEN))
                                .doubleValue(),
                        1e-4,
                        1e2)
                : plain(value);
    }

    private static String text(double value, double tiny, double huge) {
        double size = Math.abs(value);
        if (size == 0 || (size >= tiny && size < huge) || !Double.isFinite(value)) {
            return plain(value);
        }
        BigDecimal shortest = shortest(value);
        String digits = shortest.unscaledValue().abs().toString();
        int exponent = digits.length() - 1 - shortest.scale();
        String fraction = digits.length() == 1 ? "" : "." + digits.substring(1);
        String sign = exponent < 0 ? "-" : "+";
        int distance = Math.abs(exponent);
        return (value < 0 ? "-" : "")
                + digits.charAt(0)
                + fraction
                + "e"
                + sign
                + (distance < 10 ? "0" : "")
                + distance;
    }

    /** A number as a decimal without an exponent. */
    public static String plain(double value) {
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        if (value == 0) {
            return 1 / value < 0 ? "-0" : "0";
        }
        return shortest(value).toPlainString();
    }

    /**
     * The shortest decimal that reads back as the value: Java 17 writes a digit too many at times.
     */
    private static BigDecimal shortest(double value) {
        BigDecimal written = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        if (written.precision() < 17) {
            return written;
        }
        BigDecimal shorter = new BigDecimal(value).round(new MathContext(16)).stripTrailingZeros();
        return shorter.doubleValue() == value ? shorter : written;
    }

    static boolean isNumber(String text) {
        return !Double.isNaN(parse(text)) || text.equalsIgnoreCase("nan");
    }

    /** The value of a number in a query or in a label, NaN if it is malformed. */
    static double parse(String text) {
        String word = text.startsWith("+") || text.startsWith("-") ? text.substring(1) : text;
        if (word.equalsIgnoreCase("inf") || word.equalsIgnoreCase("infinity")) {
            return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        if (word.isEmpty() || word.startsWith("+") || word.startsWith("-")) {
            return Double.NaN;
        }
        try {
            if (word.startsWith("0x") || word.startsWith("0X")) {
                double size = Long.parseLong(word.substring(2), 16);
                return text.startsWith("-") ? -size : size;
            }
            char last = word.charAt(word.length() - 1);
            return last == '.' || (last >= '0' && last <= '9') ? Double.parseDouble(text) : Double.NaN;
        } catch (NumberFormatException none) {
            return Double.NaN;
        }
    }
}
