package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.util.List;

/**
 * Durations such as {@code 1h30m}: units from years to milliseconds, each once and in that order.
 */
public final class Durations {

    private static final List<String> UNITS = List.of("y", "w", "d", "h", "m", "s", "ms");
    private static final long[] MILLIS = {
        365 * 86_400_000L, 7 * 86_400_000L, 86_400_000L, 3_600_000L, 60_000L, 1000L, 1L
    };

    /** The longest duration, as Go counts them: 2^63 nanoseconds. */
    private static final long LONGEST = Long.MAX_VALUE / 1_000_000;

    private Durations() {}

    static boolean isDuration(String text) {
        return parse(text) >= 0;
    }

    /**
     * The milliseconds of a duration.
     *
     * @throws QueryException if the text is not a duration
     */
    public static long millis(String text) {
        long millis = text.equals("0") ? 0 : parse(text);
        if (millis < 0) {
            throw QueryException.badData("not a valid duration string: " + Labels.quoted(text));
        }
        return millis;
    }

    /** A duration in the units of Prometheus, {@code 90 s} as {@code 1m30s}. */
    public static String text(long millis) {
        if (millis == 0) {
            return "0s";
        }
        StringBuilder text = new StringBuilder();
        long left = millis;
        for (int unit = 0; unit < MILLIS.length; unit++) {
            boolean whole = unit > 2 || left % MILLIS[unit] == 0;
            if (whole && left >= MILLIS[unit]) {
                text.append(left / MILLIS[unit]).append(UNITS.get(unit));
                left %= MILLIS[unit];
            }
        }
        return text.toString();
    }

    /** The milliseconds of a duration, or -1 if the text is malformed. */
    private static long parse(String text) {
        long total = 0;
        int lastUnit = -1;
        int at = 0;
        while (at < text.length()) {
            long count = 0;
            int digits = at;
            while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
                count = Math.min(LONGEST, count * 10 + (text.charAt(at++) - '0'));
            }
            int word = at;
            while (at < text.length() && Character.isLetter(text.charAt(at))) {
                at++;
            }
            int unit = UNITS.indexOf(text.substring(word, at));
            if (digits == word || unit <= lastUnit) {
                return -1;
            }
            lastUnit = unit;
            if (count > (LONGEST - total) / MILLIS[unit]) {
                return -1;
            }
            total += count * MILLIS[unit];
        }
        return text.isEmpty() ? -1 : total;
    }
}
