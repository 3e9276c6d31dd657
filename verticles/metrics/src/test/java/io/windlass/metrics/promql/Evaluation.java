package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Durations;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Parser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A query of a test file, with the answer that is expected. */
final class Evaluation {

    private static final String VERB = "eval(?:_(fail|warn|info|ordered))?\\s+";
    private static final String STEPS = "from\\s+(\\S+)\\s+to\\s+(\\S+)\\s+step\\s+(\\S+)";
    private static final Pattern INSTANT = Pattern.compile(VERB + "instant\\s+(?:at\\s+)?(\\S+)\\s+(.+)");
    private static final Pattern RANGE = Pattern.compile(VERB + "range\\s+" + STEPS + "\\s+(.+)");
    private static final Pattern RANGE_VECTOR = Pattern.compile("expect range vector " + STEPS);
    private static final Pattern EXPECT =
            Pattern.compile("expect\\s+(?:(no_warn|no_info|ordered)|" + "(fail|warn|info)(?:\\s+(msg|regex):(.*))?)");
    private static final Pattern OF_QUERY = Pattern.compile("(?i)\\b(start|end|step|range)\\(\\)");
    private static final long MINUTE = 60_000;

    /** An {@code expect} line, with a pattern that finds its message. */
    private record Expectation(String kind, Pattern message) {}

    private final String query;
    private final boolean isInstant;
    private final Grid asked;
    private final long endMillis;
    private final List<Expectation> expectations = new ArrayList<>();
    private final List<SeriesNotation> results = new ArrayList<>();

    /** The times of the expected values. */
    private Grid times;

    private QueryResult.Type type;
    private String text = "";

    /**
     * Reads an {@code eval} line and those below it.
     *
     * @throws IllegalArgumentException if it does not understand one
     */
    Evaluation(String line, List<String> block) {
        Matcher range = RANGE.matcher(line);
        Matcher instant = INSTANT.matcher(line);
        this.isInstant = !range.matches();
        if (isInstant && !instant.matches()) {
            throw new IllegalArgumentException("no command");
        }
        this.asked = isInstant ? new Grid(time(instant.group(2)), 0, 1) : grid(range, 2);
        this.endMillis = isInstant ? asked.start() : time(range.group(3));
        this.query = isInstant ? instant.group(3) : range.group(5);
        this.times = asked;
        this.type = isInstant ? QueryResult.Type.VECTOR : QueryResult.Type.MATRIX;
        String verb = (isInstant ? instant : range).group(1);
        if (verb != null) {
            read("expect " + verb);
        }
        block.forEach(this::read);
    }

    private static Grid grid(Matcher found, int group) {
        long from = time(found.group(group));
        long step = Math.max(1, time(found.group(group + 2)));
        return new Grid(from, step, (int) ((time(found.group(group + 1)) - from) / step) + 1);
    }

    private static long time(String text) {
        boolean number = text.matches("[-0-9.]+");
        return number ? Math.round(Double.parseDouble(text) * 1000) : Durations.millis(text);
    }

    private void read(String written) {
        String line = written.replaceFirst("^expected_fail_message", "expect fail msg:")
                .replaceFirst("^expected_fail_regexp", "expect fail regex:");
        Matcher expect = EXPECT.matcher(line);
        Matcher vector = RANGE_VECTOR.matcher(line);
        if (expect.matches()) {
            String message = expect.group(4) == null ? "" : expect.group(4).strip();
            boolean isExact = "msg".equals(expect.group(3));
            expectations.add(new Expectation(
                    expect.group(1) == null ? expect.group(2) : expect.group(1),
                    Pattern.compile(isExact ? "^" + Pattern.quote(message) + "$" : message)));
        } else if (vector.matches()) {
            times = grid(vector, 1);
            type = QueryResult.Type.MATRIX;
        } else if (line.startsWith("expect string ")
                && Parser.parse(line.substring("expect string ".length()), false) instanceof Expression.Text string) {
            text = string.value();
            type = QueryResult.Type.STRING;
        } else if (Numbers.isNumber(line)) {
            results.add(SeriesNotation.parse("{} " + line));
            type = isInstant ? QueryResult.Type.SCALAR : type;
        } else {
            results.add(SeriesNotation.parse(line));
        }
    }

    String query() {
        return query;
    }

    private boolean expects(String kind) {
        return expectations.stream().anyMatch(one -> one.kind().equals(kind));
    }

    /** Runs the query. Returns what is wrong with the answer, nothing if it is as expected. */
    Optional<String> run(Engine engine) {
        try {
            QueryResult answer = isInstant
                    ? engine.instant(query, asked.start(), new SampleBudget(50_000_000))
                    : range(engine, asked.start(), endMillis, asked.step());
            if (expects("fail")) {
                return Optional.of("it did not fail");
            }
            return messages("warn", answer.warnings())
                    .or(() -> messages("info", answer.infos()))
                    .or(() -> compare(answer))
                    .or(() -> compareAsStep(engine));
        } catch (QueryException refused) {
            return expects("fail")
                    ? messages("fail", List.of(refused.getMessage()))
                    : Optional.of(refused.getMessage());
        }
    }

    private QueryResult range(Engine engine, long from, long to, long step) {
        return engine.range(query, from, to, step, new SampleBudget(50_000_000));
    }

    /** Each line of a kind needs a message, and then each message a line. */
    private Optional<String> messages(String kind, List<String> messages) {
        List<Pattern> expected = expectations.stream()
                .filter(one -> one.kind().equals(kind))
                .map(Expectation::message)
                .toList();
        for (Pattern pattern : expected) {
            if (messages.stream().noneMatch(pattern.asPredicate())) {
                return Optional.of("expected " + kind + " " + pattern + ", got " + messages);
            }
        }
        return messages.stream()
                .filter(message -> expects(kind) || expects("no_" + kind))
                .filter(message ->
                        expected.stream().noneMatch(one -> one.matcher(message).find()))
                .map(message -> "unexpected " + message)
                .findFirst();
    }

    private Optional<String> compare(QueryResult answer) {
        boolean isEmptyRange =
                answer.type() == QueryResult.Type.MATRIX && answer.series().isEmpty();
        if ((answer.type() != type && !isEmptyRange) || !answer.text().equals(text)) {
            return Optional.of("got a " + answer.type().word() + " " + answer.text());
        }
        return compare(answer.series());
    }

    /** As in Prometheus, an instant query must have the same result in the middle of a range. */
    private Optional<String> compareAsStep(Engine engine) {
        boolean isStep = type == QueryResult.Type.VECTOR || type == QueryResult.Type.SCALAR;
        if (!isStep
                || expects("ordered")
                || OF_QUERY.matcher(query).find()
                || Parser.parse(query, true).type() == Expression.Type.MATRIX) {
            return Optional.empty();
        }
        List<Series> middle = new ArrayList<>();
        for (Series series :
                range(engine, endMillis - MINUTE, endMillis + MINUTE, MINUTE).series()) {
            int at = Arrays.binarySearch(series.times(), asked.start());
            if (at >= 0) {
                List<Histogram> histogram = series.histogram(at).stream().toList();
                double[] value = {histogram.isEmpty() ? series.value(at) : Series.mark(0)};
                middle.add(new Series(series.labels(), new long[] {asked.start()}, value).with(value, histogram));
            }
        }
        return compare(middle).map(fault -> "as a range query: " + fault);
    }

    private Optional<String> compare(List<Series> series) {
        boolean isSame = series.size() == results.size()
                && series.stream().map(Series::labels).distinct().count() == series.size();
        for (int i = 0; isSame && i < series.size(); i++) {
            Series found = series.get(i);
            isSame = expects("ordered")
                    ? isSame(results.get(i), found)
                    : results.stream().anyMatch(expected -> isSame(expected, found));
        }
        return isSame
                ? Optional.empty()
                : Optional.of("got " + series.stream().map(Evaluation::shown).toList());
    }

    private boolean isSame(SeriesNotation expected, Series series) {
        if (!expected.labels().equals(series.labels())) {
            return false;
        }
        int at = 0;
        for (int i = 0; i < expected.values().size(); i++) {
            Optional<Double> value = expected.values().get(i);
            if (value.isEmpty()) {
                continue;
            }
            if (i >= times.count() || at == series.size() || series.time(at) != times.time(i)) {
                return false;
            }
            Optional<Histogram> found = series.histogram(at);
            boolean isSame = Series.isMark(value.get())
                    ? found.filter(expected.histograms().get(Series.place(value.get()))::matches)
                            .isPresent()
                    : found.isEmpty() && SeriesNotation.isNear(value.get(), series.value(at));
            if (!isSame) {
                return false;
            }
            at++;
        }
        return at == series.size();
    }

    private static String shown(Series series) {
        StringBuilder text = new StringBuilder(series.labels().toString());
        for (int i = 0; i < Math.min(12, series.size()); i++) {
            double value = series.value(i);
            text.append(' ');
            text.append(series.histogram(i).map(Histogram::toString).orElseGet(() -> Numbers.text(value)));
        }
        return text.toString();
    }
}
