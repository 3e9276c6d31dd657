package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Parser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A series in a test file: {@code metric{label="x"} 1 2+3x2 _ stale}.
 *
 * @param values one value for each step; nothing where there is none
 * @param histograms that values mark
 */
record SeriesNotation(Labels labels, List<Optional<Double>> values, List<HistogramNotation> histograms) {

    private static final double TOLERANCE = 1e-6;
    private static final Pattern HISTOGRAM = Pattern.compile("\\{\\{(.*?)}}(?:([-+])\\{\\{(.*?)}})?(?:x(\\d+))?");
    private static final Pattern REPEATED =
            Pattern.compile("(_|stale|[-+]?[0-9.]+(?:[eE][-+]?\\d+)?|[-+]?[iI]nf|[nN]a[nN])"
                    + "([-+][0-9.]+(?:[eE][-+]?\\d+)?)?x(\\d+)");

    static SeriesNotation parse(String line) {
        int end = endOfLabels(line);
        Labels labels = labels(line.substring(0, end).strip());
        String values = line.substring(end).strip();
        List<HistogramNotation> histograms = new ArrayList<>();
        List<Optional<Double>> parsed = new ArrayList<>();
        for (String word : withoutHistograms(values, histograms).split("\\s+", -1)) {
            if (!word.isEmpty()) {
                add(parsed, word);
            }
        }
        return new SeriesNotation(labels, parsed, histograms);
    }

    /**
     * Puts words in place of histograms: {@code {{...}}x3} stands for four of them, and {@code
     * {{...}}+{{...}}x3} for one to which another is added three times.
     */
    private static String withoutHistograms(String values, List<HistogramNotation> histograms) {
        return HISTOGRAM.matcher(values).replaceAll(found -> {
            HistogramNotation next = HistogramNotation.parse(found.group(1));
            int more = found.group(4) == null ? 0 : Integer.parseInt(found.group(4));
            StringBuilder words = new StringBuilder();
            for (int i = 0; i <= more; i++) {
                words.append(" histogram").append(histograms.size()).append(' ');
                histograms.add(next);
                if (found.group(2) != null) {
                    next = plus(next, found.group(2), found.group(3));
                }
            }
            return words.toString();
        });
    }

    private static HistogramNotation plus(HistogramNotation one, String sign, String step) {
        Histogram added = HistogramNotation.parse(step).histogram();
        return new HistogramNotation(
                one.histogram().plus(added, sign.equals("+") ? 1 : -1).orElseThrow(), one.hasHint());
    }

    private static int endOfLabels(String line) {
        boolean quoted = false;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            quoted ^= next == '"' && line.charAt(Math.max(0, i - 1)) != '\\';
            if (next == '}' && !quoted) {
                return i + 1;
            }
            if (Character.isWhitespace(next) && !line.substring(0, i).contains("{")) {
                boolean labelsFollow = line.substring(i).strip().startsWith("{")
                        && !line.substring(i).strip().startsWith("{{");
                if (!labelsFollow) {
                    return i;
                }
            }
        }
        return line.length();
    }

    static Labels labels(String text) {
        if (text.replaceAll("\\s", "").equals("{}")) {
            return Labels.EMPTY;
        }
        Expression.Selector selector = (Expression.Selector) Parser.parse(text, true);
        Labels labels = Labels.EMPTY;
        for (io.windlass.metrics.promql.syntax.Matcher matcher : selector.matchers()) {
            labels = labels.with(matcher.name(), matcher.value());
        }
        return labels;
    }

    private static void add(List<Optional<Double>> values, String word) {
        if (word.startsWith("histogram")) {
            values.add(Optional.of(Series.mark(Integer.parseInt(word.substring(9)))));
            return;
        }
        Matcher repeated = REPEATED.matcher(word);
        if (!repeated.matches()) {
            values.add(value(word));
            return;
        }
        int times = Integer.parseInt(repeated.group(3));
        Optional<Double> first = value(repeated.group(1));
        if (repeated.group(1).equals("_")) {
            values.addAll(java.util.Collections.nCopies(times, first));
            return;
        }
        double step = repeated.group(2) == null ? 0 : Double.parseDouble(repeated.group(2));
        for (int i = 0; i <= times; i++) {
            values.add(Optional.of(first.orElseThrow() + (step == 0 ? 0 : i * step)));
        }
    }

    private static Optional<Double> value(String word) {
        return switch (word) {
            case "_" -> Optional.empty();
            case "stale" -> Optional.of(Double.longBitsToDouble(Series.STALE));
            default -> Optional.of(number(word));
        };
    }

    static double number(String word) {
        if (!Numbers.isNumber(word)) {
            throw new IllegalArgumentException("no number: " + word);
        }
        return Numbers.parse(word);
    }

    static boolean isNear(double expected, double value) {
        if (!Double.isFinite(expected) || expected == value) {
            return Double.compare(expected, value) == 0 || expected == value;
        }
        return Math.abs(expected - value) / (Math.abs(expected) + Math.abs(value)) < TOLERANCE;
    }
}
