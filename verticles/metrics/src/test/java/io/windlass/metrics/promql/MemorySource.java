package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Samples in memory. */
final class MemorySource implements SampleSource {

    private final Map<Labels, TreeMap<Long, Double>> samples = new TreeMap<>();
    private final List<Histogram> histograms = new ArrayList<>();

    void put(Labels labels, long timeMillis, double value) {
        samples.computeIfAbsent(labels, first -> new TreeMap<>()).put(timeMillis, value);
    }

    void put(Labels labels, long timeMillis, Histogram histogram) {
        histograms.add(histogram);
        put(labels, timeMillis, Series.mark(histograms.size() - 1));
    }

    void clear() {
        samples.clear();
        histograms.clear();
    }

    @Override
    public void read(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget, Consumer<Series> reader) {
        samples.forEach((labels, all) -> {
            if (pass(matchers, labels) && fromMillis <= toMillis) {
                Map<Long, Double> part = all.subMap(fromMillis, true, toMillis, true);
                budget.take(part.size());
                reader.accept(series(labels, part));
            }
        });
    }

    private static boolean pass(List<Matcher> matchers, Labels labels) {
        return matchers.stream().allMatch(matcher -> matcher.matches(labels));
    }

    private Series series(Labels labels, Map<Long, Double> samples) {
        long[] times = new long[samples.size()];
        double[] values = new double[times.length];
        Arrays.setAll(times, new ArrayList<>(samples.keySet())::get);
        Arrays.setAll(values, new ArrayList<>(samples.values())::get);
        return new Series(labels, times, values).with(values, histograms);
    }
}
