package io.windlass.metrics.ingest;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.tsdb.WireException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what a target exposes: the text format of Prometheus, version 0.0.4, and OpenMetrics 1.0.
 *
 * <pre>
 *   # TYPE http_requests_total counter
 *   http_requests_total{code="200"} 1027 1395066363000
 * </pre>
 *
 * <p>OpenMetrics has its times in seconds, exemplars behind a {@code #}, and an end.
 */
public final class Exposition {
    private static final Pattern ABOUT =
            Pattern.compile("(?s)#[ \\t]+(TYPE|HELP|UNIT)[ \\t]+" + "(\"(?:[^\"\\\\]|\\\\.)*+\"|\\S+)[ \\t]*(.*)");
    private static final Pattern NAN = Pattern.compile("(?i)[+-]?nan");
    private static final double MILLIS = 1_000;

    private final String text;
    private final boolean isOpenMetrics;
    private final Reader reader;
    private int line;

    /** Receives what is read. */
    public interface Reader {
        /**
         * A sample.
         *
         * @param series its name and labels as the target writes them, for {@link #labels}
         * @param timeMillis its time, or -1 if the target leaves it out
         */
        void sample(String series, double value, long timeMillis);

        /** A line about a metric: its type, its help or its unit. */
        default void about(String metric, String what, String words) {}
    }

    /**
     * Prepares to parse {@code text}.
     *
     * @param type the header {@code Content-Type} of the answer
     */
    public Exposition(String text, String type, Reader reader) {
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        this.isOpenMetrics = type.startsWith("application/openmetrics-text");
        this.reader = reader;
    }

    /**
     * Parses all lines.
     *
     * @throws WireException if a line is in neither format
     */
    public void read() {
        boolean hasEnd = false;
        for (int start = 0; start < text.length(); ) {
            int end = text.indexOf('\n', start);
            end = end < 0 ? text.length() : end;
            line++;
            String words = text.substring(start, end).strip();
            if (words.startsWith("#")) {
                hasEnd |= words.equals("# EOF");
                about(words);
            } else if (!words.isEmpty()) {
                sample(words);
            }
            start = end + 1;
        }
        if (isOpenMetrics && !hasEnd) {
            throw new WireException("the text ends without # EOF");
        }
    }

    private void about(String words) {
        Matcher parts = ABOUT.matcher(words);
        if (parts.matches()) {
            StringBuilder name = new StringBuilder();
            if (parts.group(2).startsWith("\"")) {
                unquote(parts.group(2), 0, name);
            } else {
                name.append(parts.group(2));
            }
            reader.about(name.toString(), parts.group(1), parts.group(3));
        }
    }

    private void sample(String words) {
        int behind = endOfSeries(words);
        String series = words.substring(0, behind).strip();
        String rest = words.substring(behind);
        int exemplar = rest.indexOf('#');
        String numbers = (exemplar < 0 ? rest : rest.substring(0, exemplar)).strip();
        int gap = endOfWord(numbers);
        String time = numbers.substring(gap).strip();
        if (series.isEmpty()) {
            throw malformed();
        }
        reader.sample(series, number(numbers.substring(0, gap)), time.isEmpty() ? -1 : time(time));
    }

    /** The place behind the name and the labels. */
    private int endOfSeries(String words) {
        boolean isQuoted = false;
        boolean hasLabels = false;
        for (int i = 0; i < words.length(); i++) {
            char letter = words.charAt(i);
            if (isQuoted) {
                i += letter == '\\' ? 1 : 0;
                isQuoted = letter != '"';
            } else if (letter == '"') {
                isQuoted = true;
            } else if (letter == '{') {
                hasLabels = true;
            } else if (letter == '}') {
                return i + 1;
            } else if (!hasLabels && Character.isWhitespace(letter)) {
                int next = i;
                while (next < words.length() && Character.isWhitespace(words.charAt(next))) {
                    next++;
                }
                if (next == words.length() || words.charAt(next) != '{') {
                    return i;
                }
            }
        }
        throw malformed();
    }

    private static int endOfWord(String words) {
        int end = 0;
        while (end < words.length() && !Character.isWhitespace(words.charAt(end))) {
            end++;
        }
        return end;
    }

    private double number(String word) {
        double value = Numbers.parse(word);
        if (Double.isNaN(value) && !NAN.matcher(word).matches()) {
            throw malformed();
        }
        return value;
    }

    private long time(String word) {
        return Math.round(isOpenMetrics ? number(word) * MILLIS : number(word));
    }

    private WireException malformed() {
        return new WireException("line " + line + " is not in the text format of Prometheus");
    }

    /**
     * The labels of a series as a target writes them.
     *
     * @throws WireException if they are malformed
     */
    public static Labels labels(String series) {
        return Labels.of(written(series));
    }

    /** The same with the labels whose values are empty. */
    public static Map<String, String> written(String series) {
        Map<String, String> labels = new TreeMap<>();
        int open = series.indexOf('{');
        String name = open < 0 ? series : series.substring(0, open).strip();
        if (!name.isEmpty()) {
            labels.put(Labels.METRIC, name);
        }
        int at = open < 0 ? series.length() : skipSeparators(series, open + 1);
        while (at < series.length() && series.charAt(at) != '}') {
            at = label(series, at, labels);
        }
        return labels;
    }

    /**
     * Writes the {@code le} of a histogram and the {@code quantile} of a summary as OpenMetrics
     * does, {@code 1} as {@code 1.0}, so that a series does not depend on the format of its page.
     *
     * @param type from the last line {@code TYPE}
     */
    public static void normalize(String type, Map<String, String> labels) {
        if (type.equals("histogram") || type.equals("summary")) {
            labels.computeIfPresent(
                    type.equals("histogram") ? "le" : "quantile", (name, value) -> Numbers.bound(value));
        }
    }

    /** Reads one label and returns the place of the next. */
    private static int label(String series, int start, Map<String, String> into) {
        StringBuilder name = new StringBuilder();
        int at = start;
        if (series.charAt(at) == '"') {
            // UTF-8 names are quoted: {"http.requests", "status.code"="200"}.
            at = unquote(series, at, name);
            if (!series.startsWith("=", at)) {
                put(Labels.METRIC, name.toString(), into);
                return at;
            }
        } else {
            at = Math.max(start, series.indexOf('=', start));
            name.append(series.substring(start, at).strip());
        }
        at = skipSeparators(series, at + 1);
        if (name.isEmpty() || name.indexOf("\"") >= 0 || !series.startsWith("\"", at)) {
            throw new WireException("the labels of " + series + " are malformed");
        }
        StringBuilder value = new StringBuilder();
        at = unquote(series, at, value);
        put(name.toString(), value.toString(), into);
        return at;
    }

    private static void put(String name, String value, Map<String, String> into) {
        if (into.put(name, value) != null) {
            throw new WireException("a series has the label " + name + " twice");
        }
    }

    /** Reads the quoted text at {@code quote}; returns the index of the next token. */
    private static int unquote(String series, int quote, StringBuilder into) {
        int at = quote + 1;
        while (at < series.length() && series.charAt(at) != '"') {
            char letter = series.charAt(at++);
            if (letter == '\\' && at < series.length() && "n\\\"".indexOf(series.charAt(at)) >= 0) {
                char escaped = series.charAt(at++);
                into.append(escaped == 'n' ? '\n' : escaped);
            } else {
                into.append(letter);
            }
        }
        return skipSeparators(series, at + 1);
    }

    private static int skipSeparators(String series, int start) {
        int at = start;
        while (at < series.length() && ", \t".indexOf(series.charAt(at)) >= 0) {
            at++;
        }
        return at;
    }
}
