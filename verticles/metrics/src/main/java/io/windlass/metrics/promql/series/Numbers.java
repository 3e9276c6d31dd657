package io.windlass.metrics.promql.series;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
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
        String text = value == 0 ? "0" : general(value);
        return text.contains(".") || text.contains("e") ? text : text + ".0";
    }

    /**
     * A sample as the HTTP API writes it: the shortest decimal, with an exponent if it is tiny or
     * huge.
     */
    public static String text(double value) {
        return isSpecial(value) ? plain(value) : text(shortest(value), -6, 21);
    }

    /** A number as messages of Prometheus have it, in Go's format {@code %g}. */
    public static String general(double value) {
        return isSpecial(value) ? plain(value) : text(shortest(value), -4, 6);
    }

    /** The same with {@code precision} digits, unless that is negative. */
    public static String general(double value, int precision) {
        if (precision < 0 || isSpecial(value)) {
            return general(value);
        }
        int digits = Math.max(1, precision);
        return text(rounded(new BigDecimal(value), digits), -4, digits);
    }

    /** A number in Go's format {@code %e}. */
    public static String scientific(BigDecimal value, int places) {
        BigDecimal shown = rounded(value, places + 1);
        int exponent = exponent(shown);
        String digits = shown.movePointLeft(exponent)
                .setScale(places, RoundingMode.HALF_EVEN)
                .toPlainString();
        return digits + (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
    }

    /** Writes no exponent from {@code least} to below {@code beyond}. */
    private static String text(BigDecimal value, int least, int beyond) {
        return exponent(value) >= least && exponent(value) < beyond
                ? value.toPlainString()
                : scientific(value, value.precision() - 1);
    }

    private static boolean isSpecial(double value) {
        return value == 0 || !Double.isFinite(value);
    }

    private static BigDecimal rounded(BigDecimal value, int digits) {
        return value.round(new MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    }

    private static int exponent(BigDecimal value) {
        return value.precision() - value.scale() - 1;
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

    /** The shortest decimal that reads back as the value. */
    private static BigDecimal shortest(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros();
    }

    public static boolean isNumber(String text) {
        return !Double.isNaN(parse(text)) || text.equalsIgnoreCase("nan");
    }

    /** The value of a number in a query or in a label, NaN if it is malformed. */
    public static double parse(String text) {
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
