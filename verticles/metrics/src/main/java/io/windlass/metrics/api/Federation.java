package io.windlass.metrics.api;

import io.vertx.core.buffer.Buffer;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the newest samples of series in the text format, which has no native histograms. */
final class Federation {
    private Federation() {}

    static ApiAnswer answer(
            Engine engine, List<String> selectors, Map<String, String> external, long now, SampleBudget budget)
            throws IOException {
        Map<Labels, Series> found = engine.isolated(same -> newest(same, selectors, now, budget));
        AnswerStream body = new AnswerStream(budget);
        try (Writer out = new OutputStreamWriter(body, StandardCharsets.UTF_8)) {
            for (Series one : found.values()) {
                int last = one.size() - 1;
                if (one.histogram(last).isEmpty()) {
                    String name = name(one.labels(), external);
                    out.write(name + " " + Numbers.text(one.value(last)) + " " + one.time(last) + "\n");
                }
            }
        }
        List<Buffer> pieces = body.pieces().isEmpty() ? List.of(Buffer.buffer()) : body.pieces();
        return new ApiAnswer(200, "text/plain; version=0.0.4; charset=utf-8", pieces, () -> {});
    }

    private static Map<Labels, Series> newest(Engine engine, List<String> selectors, long now, SampleBudget budget) {
        Map<Labels, Series> found =
                new TreeMap<>(Comparator.comparing(Labels::metric).thenComparing(labels -> labels));
        for (String selector : selectors) {
            // Only a vector leaves out ended series, and only a range has the times of the samples.
            engine.instant(selector, now, budget).series().forEach(one -> found.put(one.labels(), one));
            engine.instant(selector + "\n[5m]", now, budget).series().forEach(one -> found.replace(one.labels(), one));
        }
        return found;
    }

    private static String name(Labels labels, Map<String, String> external) {
        // An empty instance keeps the scraper from adding its own.
        Map<String, String> all = new TreeMap<>(Map.of("instance", ""));
        for (Map<String, String> part : List.of(external, labels.withoutMetric().asMap())) {
            part.forEach((name, value) -> all.put(name.replaceAll("^\\d|\\W", "_"), value));
        }
        return all.entrySet().stream()
                .map(label -> label.getKey() + "=" + Labels.quoted(label.getValue()))
                .collect(Collectors.joining(",", labels.metric().replaceAll("^\\d|[^\\w:]", "_") + "{", "}"));
    }
}
