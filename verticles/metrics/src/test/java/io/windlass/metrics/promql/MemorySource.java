package io.windlass.metrics.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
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

    /** Adds a native histogram with the same bounds for each classic one. */
    void joinBuckets() {
        Map<Labels, TreeMap<Long, TreeMap<Double, Double>>> classic = new TreeMap<>();
        samples.forEach(
                (labels, all) -> {
                    String name = labels.metric().replace("_bucket", "");
                    Labels whole = labels.with("le", "").with(Labels.METRIC, name);
                    double upper = Numbers.parse(labels.get("le"));
                    all.forEach(
                            (time, count) ->
                                    classic.computeIfAbsent(whole, first -> new TreeMap<>())
                                            .computeIfAbsent(time, first -> new TreeMap<>())
                                            .put(upper, count));
                });
        classic.forEach(
                (labels, all) -> all.forEach((time, counts) -> put(labels, time, joined(counts))));
    }

    private static Histogram joined(SortedMap<Double, Double> cumulative) {
        TreeMap<Integer, Double> counts = new TreeMap<>();
        double below = 0;
        for (double count : cumulative.values()) {
            counts.put(counts.size(), count - below);
            below = count;
        }
        List<Double> bounds = List.copyOf(cumulative.headMap(Double.POSITIVE_INFINITY).keySet());
        return new Histogram(
                new Histogram.Shape(Histogram.Shape.CUSTOM, 0, bounds),
                below,
                0,
                0,
                BucketCounts.of(counts),
                BucketCounts.NONE,
                false);
    }

    void clear() {
        samples.clear();
        histograms.clear();
    }

    @Override
    public void read(
            List<Matcher> matchers,
            long fromMillis,
            long toMillis,
            SampleBudget budget,
            Consumer<Series> reader) {
        samples.forEach(
                (labels, all) -> {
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
