package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.series.Totals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores a native histogram as float series with one extra label, so that the store needs no second
 * sample type.
 *
 * <pre>
 *   __histogram__    count, sum, schema
 *                    zeros, threshold, gauge        missing: 0
 *                    p7, n7                         a bucket by its index, positive or negative
 *                    b0                             an upper bound, of custom ones
 * </pre>
 */
final class HistogramParts {
    private static final String LABEL = "__histogram__";
    static final String COUNT = "count";

    private HistogramParts() {}

    static boolean isPart(Labels labels) {
        return !labels.get(LABEL).isEmpty();
    }

    static boolean isCount(Labels labels) {
        return labels.get(LABEL).equals(COUNT);
    }

    static Labels part(Labels whole, String name) {
        return whole.with(LABEL, name);
    }

    /** Removes the label that names a histogram part. */
    static Labels whole(Labels labels) {
        return labels.keep(name -> !name.equals(LABEL));
    }

    /** The numbers of a histogram by the names of their parts. */
    static Map<String, Double> of(Histogram histogram) {
        Map<String, Double> numbers = new LinkedHashMap<>();
        numbers.put("zeros", histogram.zeros());
        numbers.put("threshold", histogram.shape().threshold());
        numbers.put("gauge", histogram.isGauge() ? 1.0 : 0.0);
        numbers.values().removeIf(number -> number == 0);
        numbers.put(COUNT, histogram.count());
        numbers.put("sum", histogram.sum());
        numbers.put("schema", (double) histogram.shape().schema());
        put("p", histogram.positive(), numbers);
        put("n", histogram.negative(), numbers);
        for (int i = 0; i < histogram.shape().bounds().size(); i++) {
            numbers.put("b" + i, histogram.shape().bounds().get(i));
        }
        return numbers;
    }

    private static void put(String side, BucketCounts counts, Map<String, Double> into) {
        for (int i = 0; i < counts.size(); i++) {
            into.put(side + counts.index(i), counts.count(i));
        }
    }

    /** The series with histograms in place of their parts. */
    static List<Series> joined(List<Series> all) {
        if (all.stream().noneMatch(series -> isPart(series.labels()))) {
            return all;
        }
        Map<Labels, List<Series>> groups = new LinkedHashMap<>();
        for (Series series : all) {
            groups.computeIfAbsent(whole(series.labels()), first -> new ArrayList<>())
                    .add(series);
        }
        List<Series> joined = new ArrayList<>();
        groups.forEach((labels, parts) -> {
            boolean isWhole = parts.size() == 1 && !isPart(parts.get(0).labels());
            joined.add(isWhole ? parts.get(0) : new HistogramParts.Group(parts).join(labels));
        });
        joined.removeIf(series -> series.size() == 0);
        return joined;
    }

    /** A cursor that reads a series in time order. */
    private static final class Part {
        private final Series series;
        private int next;

        Part(Series series) {
            this.series = series;
        }

        double at(long time, double missing) {
            while (next < series.size() && series.time(next) < time) {
                next++;
            }
            boolean isThere = next < series.size() && series.time(next) == time;
            return isThere ? series.value(next) : missing;
        }
    }

    /** The parts of one histogram, and its samples that are numbers. */
    private static final class Group {
        private static final Series NONE = new Series(Labels.EMPTY, new long[0], new double[0]);

        private final Map<String, Part> named = new TreeMap<>();
        private final TreeMap<Integer, Part> positive = new TreeMap<>();
        private final TreeMap<Integer, Part> negative = new TreeMap<>();
        private final TreeMap<Integer, Part> bounds = new TreeMap<>();
        private Series numbers = NONE;
        private Series counts = NONE;

        Group(List<Series> parts) {
            for (Series series : parts) {
                String name = series.labels().get(LABEL);
                if (name.isEmpty()) {
                    numbers = series;
                } else if (name.equals(COUNT)) {
                    counts = series;
                } else if (name.matches("[pnb]-?\\d{1,9}")) {
                    TreeMap<Integer, Part> side =
                            name.charAt(0) == 'p' ? positive : name.charAt(0) == 'n' ? negative : bounds;
                    side.put(Integer.valueOf(name.substring(1)), new Part(series));
                } else {
                    named.put(name, new Part(series));
                }
            }
        }

        Series join(Labels labels) {
            int most = numbers.size() + counts.size();
            long[] times = new long[most];
            double[] values = new double[most];
            List<Histogram> histograms = new ArrayList<>(counts.size());
            int size = 0;
            int number = 0;
            for (int i = 0; i <= counts.size(); i++) {
                long time = i < counts.size() ? counts.time(i) : Long.MAX_VALUE;
                while (number < numbers.size() && numbers.time(number) <= time) {
                    times[size] = numbers.time(number);
                    values[size++] = numbers.value(number++);
                }
                if (i < counts.size() && (size == 0 || times[size - 1] < time)) {
                    times[size] = time;
                    values[size++] = Series.mark(histograms.size());
                    histograms.add(histogram(time, counts.value(i)));
                }
            }
            double[] all = Arrays.copyOf(values, size);
            Series joined = new Series(labels, Arrays.copyOf(times, size), all).with(all, histograms);
            return counts.totals().map(own -> joined.with(totals(joined, own))).orElse(joined);
        }

        /** The totals of the counts, with each number between them standing for itself. */
        private Totals totals(Series joined, Totals own) {
            double[] all = new double[joined.size()];
            double[] sums = new double[joined.size()];
            Totals.Link[] links = new Totals.Link[joined.size()];
            int at = 0;
            for (int i = 0; i < all.length; i++) {
                while (at < counts.size() && counts.time(at) < joined.time(i)) {
                    at++;
                }
                boolean isHistogram = joined.histogram(i).isPresent();
                boolean isLinked =
                        isHistogram && i > 0 && joined.histogram(i - 1).isPresent();
                all[i] = isHistogram ? own.counts()[at] : 1;
                sums[i] = joined.value(i);
                links[i] = isLinked ? own.links()[at] : Totals.Link.NONE;
            }
            return new Totals(all, sums, links, own.resolutionMillis());
        }

        private Histogram histogram(long time, double count) {
            List<Double> own = new ArrayList<>(bounds.size());
            for (Part bound : bounds.values()) {
                double value = bound.at(time, Double.NaN);
                if (!Double.isNaN(value)) {
                    own.add(value);
                }
            }
            int schema = (int) named("schema", time);
            return new Histogram(
                    new Histogram.Shape(schema, named("threshold", time), own),
                    count,
                    named("sum", time),
                    named("zeros", time),
                    counts(positive, time),
                    counts(negative, time),
                    named("gauge", time) != 0);
        }

        private double named(String name, long time) {
            Part part = named.get(name);
            return part == null ? 0 : part.at(time, 0);
        }

        private static BucketCounts counts(Map<Integer, Part> side, long time) {
            int[] indexes = new int[side.size()];
            double[] all = new double[side.size()];
            int size = 0;
            for (Map.Entry<Integer, Part> one : side.entrySet()) {
                double value = one.getValue().at(time, 0);
                if (value != 0) {
                    indexes[size] = one.getKey();
                    all[size++] = value;
                }
            }
            return BucketCounts.of(indexes, all, size);
        }
    }
}
