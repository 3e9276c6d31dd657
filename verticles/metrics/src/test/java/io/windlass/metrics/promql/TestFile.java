package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs a test file in the form of Prometheus: series to load, queries and their answers. */
final class TestFile {
    /**
     * A query and how it went.
     *
     * @param flag the feature flag that Prometheus needs for it; it has then run on the engine with
     *     the experimental features, and otherwise on that of a node
     * @param fault what is wrong with the answer, or with the lines of the file
     */
    record Outcome(String place, String query, Optional<String> flag, Optional<String> fault) {}

    private final List<Outcome> outcomes = new ArrayList<>();
    private final MemorySource source = new MemorySource();
    private Optional<String> flagOfSeries = Optional.empty();

    private TestFile() {}

    static List<Outcome> run(Path file) throws IOException {
        return run(file.getFileName().toString(), Files.readAllLines(file));
    }

    static List<Outcome> run(String name, List<String> lines) {
        TestFile test = new TestFile();
        int at = 0;
        while (at < lines.size()) {
            String line = lines.get(at++).strip();
            String place = name + ":" + at;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            List<String> block = new ArrayList<>();
            while (at < lines.size() && belongsToBlock(lines.get(at).strip())) {
                block.add(lines.get(at++).strip());
            }
            block.removeIf(inner -> inner.startsWith("#"));
            try {
                test.command(place, line, block);
            } catch (IllegalArgumentException | QueryException unreadable) {
                String fault = "cannot be read: " + unreadable.getMessage();
                test.outcomes.add(new Outcome(place, line, Optional.empty(), Optional.of(fault)));
            }
        }
        return test.outcomes;
    }

    private static boolean belongsToBlock(String text) {
        return !text.isEmpty() && !text.matches("eval(_\\w+)?\\s+(instant|range).*|load(_with_nhcb)?\\s+\\w+|clear");
    }

    private void command(String place, String line, List<String> block) {
        String[] words = line.split("\\s+", -1);
        if (line.equals("clear") && block.isEmpty()) {
            source.clear();
            flagOfSeries = Optional.empty();
        } else if (words.length == 2 && words[0].matches("load(_with_nhcb)?")) {
            load(Durations.millis(words[1]), !words[0].equals("load"), block);
        } else {
            evaluate(place, new Evaluation(line, block));
        }
    }

    private void load(long stepMillis, boolean converts, List<String> block) {
        ClassicHistograms classic = new ClassicHistograms();
        for (String notation : block) {
            Optional<String> flag = FeatureFlags.ofSeries(notation);
            if (flag.isPresent()) {
                flagOfSeries = flag;
                continue;
            }
            SeriesNotation series = SeriesNotation.parse(notation);
            for (int i = 0; i < series.values().size(); i++) {
                Optional<Double> value = series.values().get(i);
                if (value.isPresent() && Series.isMark(value.get())) {
                    HistogramNotation one = series.histograms().get(Series.place(value.get()));
                    source.put(series.labels(), i * stepMillis, one.histogram());
                } else if (value.isPresent()) {
                    source.put(series.labels(), i * stepMillis, value.get());
                    classic.add(series.labels(), i * stepMillis, value.get());
                }
            }
        }
        if (converts) {
            classic.putInto(source);
        }
    }

    private void evaluate(String place, Evaluation evaluation) {
        Optional<String> flag = flagOfSeries.or(() -> FeatureFlags.ofQuery(evaluation.query()));
        Engine experimental = new Engine(source, true);
        Optional<String> fault = evaluation.run(flag.isPresent() ? experimental : new Engine(source));
        // For a query that both engines take, the time at which names are dropped is all they
        // differ in.
        if (flag.isEmpty() && fault.isPresent() && evaluation.run(experimental).isEmpty()) {
            flag = Optional.of(FeatureFlags.DELAYED_NAME_REMOVAL);
            fault = Optional.empty();
        }
        outcomes.add(new Outcome(place, evaluation.query(), flag, fault));
    }
}
