package io.windlass.metrics.promql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A query of a test file, with the answer that is expected. */
final class Evaluation {

    private static final Pattern INSTANT =
            Pattern.compile("eval(_\\w+)?\\s+instant\\s+(?:at\\s+)?(\\S+)\\s+(.+)", Pattern.DOTALL);
    private static final Pattern RANGE =
            Pattern.compile(
                    "eval(_\\w+)?\\s+range\\s+from\\s+(\\S+)"
                            + "\\s+to\\s+(\\S+)\\s+step\\s+(\\S+)\\s+(.+)",
                    Pattern.DOTALL);
    private static final double TOLERANCE = 1e-6;

    private final String query;
    private final long from;
    private final long to;
    private final long step;
    private final List<String> expectations = new ArrayList<>();
    private final List<String> results = new ArrayList<>();

    Evaluation(String line) {
        Matcher range = RANGE.matcher(line);
        Matcher instant = INSTANT.matcher(line);
        if (range.matches()) {
            this.from = time(range.group(2));
            this.to = time(range.group(3));
            this.step = time(range.group(4));
            this.query = range.group(5);
        } else if (instant.matches()) {
            this.from = time(instant.group(2));
            this.to = from;
            this.step = 0;
            this.query = instant.group(3);
        } else {
            throw new IllegalArgumentException("no evaluation: " + line);
        }
        String verb = Optional.ofNullable(step == 0 ? instant.group(1) : range.group(1)).orElse("");
        if (!verb.isEmpty()) {
            expectations.add(verb.substring(1));
        }
    }

    private static long time(String text) {
        boolean number = text.matches("[-0-9.]+");
        return number ? Math.round(Double.parseDouble(text) * 1000) : Durations.millis(text);
    }

    void expect(String line) {
        if (line.startsWith("expect ")) {
            expectations.add(line.substring("expect ".length()).strip());
        } else {
            results.add(line);
        }
    }

    String query() {
        return query;
    }

    /** Runs the query. Returns what is wrong with the answer, nothing if it is as expected. */
    Optional<String> run(Engine engine) {
        SampleBudget budget = new SampleBudget(50_000_000);
        boolean fails = expectations.stream().anyMatch(e -> e.startsWith("fail"));
        QueryResult answer;
        try {
            answer =
                    step == 0
                            ? engine.instant(query, from, budget)
                            : engine.range(query, from, to, step, budget);
        } catch (QueryException refused) {
            return fails
                    ? message("fail", List.of(refused.getMessage()))
                    : Optional.of(refused.getMessage());
        }
        if (fails) {
            return Optional.of("it did not fail");
        }
        return message("warn", answer.warnings())
                .or(() -> message("info", answer.infos()))
                .or(() -> compare(answer));
    }

    private Optional<String> message(String kind, List<String> messages) {
        for (String expectation : expectations) {
            if (expectation.startsWith("no_" + kind) && !messages.isEmpty()) {
                return Optional.of("unexpected " + messages);
            }
            if (!expectation.startsWith(kind)) {
                continue;
            }
            String text = expectation.replaceFirst("^\\w+\\s*", "").strip();
            boolean there =
                    text.startsWith("msg:")
                            ? messages.contains(text.substring(4).strip())
                            : text.startsWith("regex:")
                                    ? messages.stream()
                                            .anyMatch(
                                                    m ->
                                                            m.matches(
                                                                    ".*"
                                                                            + text.substring(6)
                                                                                    .strip()
                                                                            + ".*"))
                                    : !messages.isEmpty();
            if (!there) {
                return Optional.of("expected " + expectation + ", got " + messages);
            }
        }
        return Optional.empty();
    }

    private Optional<String> compare(QueryResult answer) {
        for (String expectation : expectations) {
            if (expectation.startsWith("string ")) {
                String text =
                        ((Expression.Text) Parser.parse(expectation.substring(7), true)).value();
                return text.equals(answer.text())
                        ? Optional.empty()
                        : Optional.of("got " + Labels.quoted(answer.text()));
            }
        }
        List<Series> series = answer.series();
        String got = "got " + series.stream().map(Evaluation::shown).toList();
        if (series.size() != results.size()) {
            return Optional.of(got);
        }
        boolean ordered = expectations.contains("ordered");
        for (int i = 0; i < results.size(); i++) {
            SeriesNotation expected = notation(results.get(i), answer.type());
            boolean found =
                    ordered
                            ? isSame(expected, series.get(i))
                            : series.stream().anyMatch(one -> isSame(expected, one));
            if (!found) {
                return Optional.of(got + " and not " + results.get(i));
            }
        }
        return Optional.empty();
    }

    private static SeriesNotation notation(String line, QueryResult.Type type) {
        return SeriesNotation.parse(type == QueryResult.Type.SCALAR ? "{} " + line : line);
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
            if (at == series.size() || series.time(at) != from + i * step) {
                return false;
            }
            boolean isSame =
                    Series.isMark(value.get())
                            ? isSame(
                                    expected.histograms().get(Series.place(value.get())),
                                    series,
                                    at)
                            : series.histogram(at).isEmpty()
                                    && isNear(value.get(), series.value(at));
            if (!isSame) {
                return false;
            }
            at++;
        }
        return at == series.size();
    }

    private static boolean isSame(Histogram expected, Series series, int at) {
        return series.histogram(at)
                .map(found -> HistogramNotation.isNear(expected, found))
                .orElse(false);
    }

    private static boolean isNear(double expected, double value) {
        if (Double.isNaN(expected) || Double.isInfinite(expected) || expected == value) {
            return Double.compare(expected, value) == 0 || expected == value;
        }
        double size = Math.abs(expected) + Math.abs(value);
        return Math.abs(expected - value) / size < TOLERANCE;
    }

    private static String shown(Series series) {
        StringBuilder text = new StringBuilder(series.labels().toString());
        for (int i = 0; i < Math.min(12, series.size()); i++) {
            double value = series.value(i);
            text.append(' ');
            text.append(
                    series.histogram(i)
                            .map(Histogram::toString)
                            .orElseGet(() -> Numbers.text(value)));
        }
        return text.toString();
    }
}
