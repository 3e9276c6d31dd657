package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the classic histograms of a {@code load_with_nhcb} to native ones with their bounds. */
final class ClassicHistograms {
    private final Map<Labels, Map<Long, Parts>> all = new HashMap<>();

    private static final class Parts {
        final TreeMap<Double, Double> cumulative = new TreeMap<>();
        Optional<Double> count = Optional.empty();
        double sum;

        Histogram joined() {
            double highest = cumulative.isEmpty() ? 0 : cumulative.lastEntry().getValue();
            double total = count.orElse(highest);
            cumulative.putIfAbsent(Double.POSITIVE_INFINITY, total);
            TreeMap<Integer, Double> counts = new TreeMap<>();
            double below = 0;
            for (double upTo : cumulative.values()) {
                counts.put(counts.size(), upTo - below);
                below = upTo;
            }
            List<Double> bounds =
                    List.copyOf(cumulative.headMap(Double.POSITIVE_INFINITY).keySet());
            return new Histogram(
                    new Histogram.Shape(Histogram.Shape.CUSTOM, 0, bounds),
                    total,
                    sum,
                    0,
                    BucketCounts.of(counts),
                    BucketCounts.NONE,
                    false);
        }
    }

    /** Takes a sample if it belongs to a classic histogram. */
    void add(Labels labels, long timeMillis, double value) {
        double upper = Numbers.parse(labels.get("le"));
        if (labels.metric().endsWith("_bucket") && !Double.isNaN(upper)) {
            parts(labels, timeMillis).cumulative.putIfAbsent(upper, value);
        } else if (labels.metric().endsWith("_count")) {
            parts(labels, timeMillis).count = Optional.of(value);
        } else if (labels.metric().endsWith("_sum")) {
            parts(labels, timeMillis).sum = value;
        }
    }

    private Parts parts(Labels labels, long timeMillis) {
        String name = labels.metric().substring(0, labels.metric().lastIndexOf('_'));
        return all.computeIfAbsent(labels.with("le", "").with(Labels.METRIC, name), first -> new HashMap<>())
                .computeIfAbsent(timeMillis, first -> new Parts());
    }

    void putInto(MemorySource source) {
        all.forEach((labels, times) -> times.forEach((time, parts) -> source.put(labels, time, parts.joined())));
    }
}
