package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.math.Mean;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Aggregator;
import io.windlass.metrics.promql.syntax.Expression;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes an aggregation without a parameter from one column after the other, so that its memory
 * depends on the groups and not on the series.
 */
final class Reduction {
    private static final int HISTOGRAM_STEP_BYTES = 12;

    private final Expression.Aggregation aggregation;
    private final Aggregator aggregator;
    private final NativeHistograms histograms;
    private final SampleBudget budget;
    private final int steps;

    /** The numbers of a group at one step. The first is the count of its floats. */
    private final int width;

    private final Map<Labels, Group> groups = new LinkedHashMap<>();

    private static final class Group {
        double[] state;
        boolean isUnnamed;
        long bytes;

        /** The number of native histograms at each step; null until one comes. */
        int[] counts;

        /** What {@link NativeHistograms#compareResets} has seen of them. */
        int[] resets;

        /** Their sum; null at a step where their buckets are incompatible. */
        HistogramSum[] totals;
    }

    Reduction(Expression.Aggregation aggregation, Context context, int steps) {
        this.aggregation = aggregation;
        this.aggregator = aggregation.aggregator();
        this.histograms = context.histograms();
        this.budget = context.budget();
        this.steps = steps;
        this.width = switch (aggregator) {
            case COUNT, GROUP -> 1;
            case MIN, MAX -> 2;
            case SUM -> 3;
            default -> Mean.STATE_WIDTH;
        };
    }

    /** Adds a column to the group with {@code labels}. */
    void add(Labels labels, Column column) {
        budget.checkTime();
        Group group = groups.computeIfAbsent(labels, this::begin);
        group.isUnnamed |= column.unnamed();
        double[] values = column.values();
        boolean isCounting = width == 1;
        for (int step = 0; step < steps; step++) {
            if (!isCounting && NativeHistograms.is(values[step])) {
                addHistogram(group, step, values[step], column.labels());
            } else if (Column.isPresent(values[step])) {
                addFloat(group.state, step * width, values[step]);
            }
        }
    }

    private Group begin(Labels labels) {
        Group group = new Group();
        take(group, SampleBudget.bytesOf(labels, (long) steps * width));
        group.state = new double[steps * width];
        return group;
    }

    private void take(Group group, long bytes) {
        group.bytes += bytes;
        budget.takeBytes(bytes);
    }

    private void addFloat(double[] state, int at, double value) {
        if (aggregator == Aggregator.AVG) {
            Mean.addToMean(state, at, value);
            return;
        }
        double count = ++state[at];
        switch (aggregator) {
            case SUM -> Mean.addToSum(state, at + 1, value);
            case MIN -> state[at + 1] = count == 1 ? value : RangeFunctions.lesser(state[at + 1], value);
            case MAX -> state[at + 1] = count == 1 ? value : RangeFunctions.greater(state[at + 1], value);
            case STDVAR, STDDEV -> {
                // The method of Welford: the mean, then the sum of squares.
                double distance = value - (state[at + 1] + state[at + 2]);
                Mean.addToSum(state, at + 1, distance / count);
                Mean.addToSum(state, at + 3, distance * (value - (state[at + 1] + state[at + 2])));
            }
            default -> {
                // The count is all that the others need.
            }
        }
    }

    private void addHistogram(Group group, int step, double mark, Labels labels) {
        if (aggregator != Aggregator.SUM && aggregator != Aggregator.AVG) {
            histograms.ignored(aggregation);
            return;
        }
        if (group.counts == null) {
            take(group, (long) HISTOGRAM_STEP_BYTES * steps);
            group.counts = new int[steps];
            group.resets = new int[steps];
            group.totals = new HistogramSum[steps];
        }
        group.resets[step] = histograms.compareResets(
                group.resets[step], mark, aggregation.of().start());
        if (group.counts[step]++ == 0) {
            group.totals[step] = HistogramSum.before(histograms.get(mark));
            take(group, group.totals[step].bytes());
        }
        HistogramSum before = group.totals[step];
        if (before != null) {
            Optional<HistogramSum> sum = histograms.plus(
                    before, mark, labels.metric(), aggregation.of().start());
            take(group, sum.map(HistogramSum::bytes).orElse(0) - before.bytes());
            group.totals[step] = sum.orElse(null);
        }
    }

    /** One column for each group. */
    List<Column> finish() {
        List<Column> results = new ArrayList<>();
        for (Iterator<Map.Entry<Labels, Group>> all = groups.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Labels, Group> next = all.next();
            Group group = next.getValue();
            budget.takeColumn(next.getKey(), steps);
            double[] values = new double[steps];
            Arrays.setAll(values, step -> result(group, step));
            results.add(new Column(next.getKey(), group.isUnnamed, values));
            all.remove();
            budget.releaseBytes(group.bytes);
        }
        return results;
    }

    private double result(Group group, int step) {
        boolean hasFloats = group.state[step * width] > 0;
        if (group.counts == null || group.counts[step] == 0) {
            return hasFloats ? ofFloats(group.state, step * width) : Column.ABSENT;
        }
        if (hasFloats) {
            histograms.mixed(aggregation);
        }
        if (hasFloats || group.totals[step] == null) {
            return Column.ABSENT;
        }
        return histograms.add(group.totals[step].dividedBy(aggregator == Aggregator.SUM ? 1 : group.counts[step]));
    }

    private double ofFloats(double[] state, int at) {
        return switch (aggregator) {
            case COUNT -> state[at];
            case GROUP -> 1;
            case MIN, MAX -> state[at + 1];
            case SUM -> Mean.total(state, at + 1);
            case AVG -> Mean.mean(state, at);
            case STDVAR -> (state[at + 3] + state[at + 4]) / state[at];
            case STDDEV -> Math.sqrt((state[at + 3] + state[at + 4]) / state[at]);
            default -> throw new IllegalStateException(aggregator + " has a parameter");
        };
    }
}
