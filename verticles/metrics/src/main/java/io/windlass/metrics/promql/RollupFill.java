package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.series.Totals;
import io.windlass.metrics.promql.series.Totals.Link;
import java.util.Arrays;
import java.util.Set;

/**
 * Puts points in place of the samples that a rollup has only counted, so that functions read it as
 * they read raw samples. No point lies where the series had no samples.
 */
final class RollupFill {
    /** The points that a long range gets at least; fewer than its samples keep a year cheap. */
    private static final int RANGE_POINTS = 120;

    /** The relative error of a mean that is taken from sums. */
    private static final double ROUNDING = 1e-9;

    private static final long MINUTE_MILLIS = 60_000;
    private static final Set<String> RISING = Set.of("rate", "increase", "irate");
    private static final Set<String> SLOPED = Set.of("delta", "idelta", "deriv", "predict_linear");
    private static final Set<String> STEPPED = Set.of("changes", "resets");
    private static final Set<String> SPREAD =
            Set.of("quantile_over_time", "stddev_over_time", "stdvar_over_time", "mad_over_time");

    /** The values of the points between two kept samples. */
    enum Shape {
        /** No points: the client asks for the samples themselves. */
        NONE,
        /** A line if the series behaves as a counter, else the mean. */
        VALUES,
        /** The same, with a point for each sample, since each has to weigh the same. */
        ALL_VALUES,
        /** A line, or the earlier value up to a reset. */
        COUNTER,
        LINE,
        /** The earlier value, which adds no change. */
        STEP;

        static Shape of(String function) {
            if (RISING.contains(function) || SLOPED.contains(function)) {
                return RISING.contains(function) ? COUNTER : LINE;
            }
            return STEPPED.contains(function) ? STEP : SPREAD.contains(function) ? ALL_VALUES : VALUES;
        }

        /** Whether the function needs two samples, for which a short range is widened. */
        boolean isRate() {
            return this == COUNTER || this == LINE;
        }
    }

    private final Series series;
    private final Totals totals;
    private final Shape shape;
    private final long millis;
    private final Grid seen;
    private long[] times = {};
    private double[] values = {};
    private double[] counts = {};
    private double[] sums = {};
    private Link[] links = {};
    private int size;

    /** Prepares the points for the ranges of {@code millis} that end at the times {@code seen}. */
    RollupFill(Series series, Shape shape, long millis, Grid seen) {
        this.series = series;
        this.totals = series.totals().orElseThrow();
        this.shape = shape;
        this.millis = millis;
        this.seen = seen;
    }

    String warning() {
        return "samples of this age are rollups with a resolution of one "
                + (totals.resolutionMillis() > MINUTE_MILLIS ? "hour (1h)" : "minute (1m)")
                + (shape == Shape.ALL_VALUES || shape == Shape.STEP
                        ? ": this function needs raw samples, so its result may be far off"
                        : ": values between the kept samples are averages");
    }

    Series filled(SampleBudget budget) {
        for (int i = 0; i < series.size(); i++) {
            int before = size;
            Link link = totals.links()[i];
            double count = totals.counts()[i];
            double sum = totals.sums()[i];
            if (i > 0 && link.hasHidden() && isFilled(i)) {
                fill(i);
                count = 1;
                sum = series.value(i);
            }
            if (shape != Shape.NONE || isSeen(series.time(i))) {
                add(series.time(i), series.value(i), count, sum, link);
            }
            budget.take(size - before);
        }
        return series.with(
                Arrays.copyOf(times, size),
                Arrays.copyOf(values, size),
                new Totals(counts, sums, links, totals.resolutionMillis()));
    }

    /** Native histograms have no line between them; their rates come from a widened range. */
    private boolean isFilled(int index) {
        return shape != Shape.NONE && !(shape.isRate() && Series.isMark(series.value(index)));
    }

    private void fill(int index) {
        long start = series.time(index - 1);
        long length = series.time(index) - start;
        double hidden = totals.counts()[index] - 1;
        double mean = mean(index, hidden);
        boolean isDense = shape == Shape.ALL_VALUES || Series.isMark(series.value(index));
        double wanted = isDense ? hidden : Math.ceil((double) length * RANGE_POINTS / millis);
        long points = (long) Math.min(Math.min(hidden, wanted), length - 1.0);
        for (long point = 1; point <= points; point++) {
            long time = start + length * point / (points + 1);
            if (isSeen(time)) {
                double value = value(index, (double) (time - start) / length, mean);
                add(time, value, hidden / points, mean * hidden / points, Link.NEXT);
            }
        }
    }

    private double mean(int index, double hidden) {
        double last = series.value(index);
        double mean = (totals.sums()[index] - last) / hidden;
        double first = series.value(index - 1);
        if (!Double.isFinite(mean) || Math.abs(mean - last) <= ROUNDING * Math.abs(last)) {
            return last;
        }
        return Math.abs(mean - first) <= ROUNDING * Math.abs(first) ? first : mean;
    }

    private double value(int index, double share, double mean) {
        double first = series.value(index - 1);
        double last = series.value(index);
        if (!Double.isFinite(last - first) || shape == Shape.STEP || (shape == Shape.COUNTER && last < first)) {
            return first;
        }
        boolean isLine = shape.isRate() || totals.links()[index] == Link.LINE;
        return isLine ? first + (last - first) * share : mean;
    }

    /** Whether a time lies in the range of any step. */
    private boolean isSeen(long time) {
        if (time > seen.end() || time <= seen.start() - millis) {
            return false;
        }
        return time <= seen.start() || Math.floorMod(seen.start() - time, seen.step()) < millis;
    }

    private void add(long time, double value, double count, double sum, Link link) {
        if (size == times.length) {
            int capacity = size + size / 2 + series.size();
            times = Arrays.copyOf(times, capacity);
            values = Arrays.copyOf(values, capacity);
            counts = Arrays.copyOf(counts, capacity);
            sums = Arrays.copyOf(sums, capacity);
            links = Arrays.copyOf(links, capacity);
        }
        times[size] = time;
        values[size] = value;
        counts[size] = count;
        sums[size] = sum;
        links[size++] = link;
    }
}
