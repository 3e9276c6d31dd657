package io.windlass.metrics.promql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs a test file in the form of Prometheus: series to load, queries and their answers. */
final class TestFile {

    /** A query with another answer than expected. */
    record Failure(String place, String query, String reason) {}

    private final List<Failure> failures = new ArrayList<>();
    private final MemorySource source = new MemorySource();
    private final Engine engine = new Engine(source, true);
    private final Path file;
    private int evaluations;

    private TestFile(Path file) {
        this.file = file;
    }

    static TestFile run(Path file) throws IOException {
        TestFile test = new TestFile(file);
        test.run(Files.readAllLines(file));
        return test;
    }

    List<Failure> failures() {
        return failures;
    }

    int evaluations() {
        return evaluations;
    }

    private void run(List<String> lines) {
        int at = 0;
        while (at < lines.size()) {
            String line = lines.get(at).strip();
            int start = at++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            List<String> block = new ArrayList<>();
            while (at < lines.size() && belongsToBlock(lines.get(at))) {
                String inner = lines.get(at++).strip();
                if (!inner.startsWith("#") && !inner.isEmpty()) {
                    block.add(inner);
                }
            }
            if (line.equals("clear")) {
                source.clear();
            } else if (line.startsWith("load")) {
                load(line, block);
            } else {
                evaluate(line, block, start + 1);
            }
        }
    }

    private static boolean belongsToBlock(String line) {
        String text = line.strip();
        return !text.isEmpty()
                && !text.startsWith("eval")
                && !text.startsWith("load ")
                && !text.equals("clear");
    }

    private void load(String line, List<String> block) {
        boolean isJoined = line.startsWith("load_with_nhcb");
        long step = Durations.millis(line.split("\\s+", -1)[1]);
        for (String notation : block) {
            SeriesNotation series = SeriesNotation.parse(notation);
            for (int i = 0; i < series.values().size(); i++) {
                Optional<Double> value = series.values().get(i);
                if (value.isPresent() && Series.isMark(value.get())) {
                    Histogram histogram = series.histograms().get(Series.place(value.get()));
                    source.put(series.labels(), i * step, histogram);
                } else if (value.isPresent()) {
                    source.put(series.labels(), i * step, value.get());
                }
            }
        }
        if (isJoined) {
            source.joinBuckets();
        }
    }

    private void evaluate(String line, List<String> block, int number) {
        evaluations++;
        Evaluation evaluation = new Evaluation(line);
        block.forEach(evaluation::expect);
        evaluation
                .run(engine)
                .ifPresent(
                        reason ->
                                failures.add(
                                        new Failure(
                                                file.getFileName() + ":" + number,
                                                evaluation.query(),
                                                reason)));
    }
}
