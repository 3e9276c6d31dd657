package io.windlass.metrics.promql;

import java.util.ArrayList;
import java.util.List;

/** Reads the samples of selectors. */
final class Selection {

    private final Context context;

    Selection(Context context) {
        this.context = context;
    }

    /**
     * The last value of each series at each time.
     *
     * @param times whether to return the timestamps in seconds instead of the values
     */
    List<Column> latest(Expression.Selector selector, Grid grid, boolean times) {
        Grid seen = selector.timing().of(grid, context.grid());
        long from = seen.start() - Context.LOOKBACK_MILLIS + 1;
        List<Column> columns = new ArrayList<>();
        for (Series series : select(selector, from, seen.end())) {
            context.budget().take(grid.count());
            Column column =
                    new Column(
                            series.labels(), latest(series.times(), series.values(), seen, times));
            if (!column.isEmpty()) {
                columns.add(column);
            }
        }
        return columns;
    }

    private static double[] latest(long[] times, double[] values, Grid seen, boolean wantsTimes) {
        double[] results = new double[seen.count()];
        int next = 0;
        for (int i = 0; i < results.length; i++) {
            long time = seen.time(i);
            while (next < times.length && times[next] <= time) {
                next++;
            }
            boolean there = next > 0 && times[next - 1] > time - Context.LOOKBACK_MILLIS;
            double value = there ? values[next - 1] : Column.ABSENT;
            boolean asTime = wantsTimes && Column.isPresent(value);
            results[i] = asTime ? times[next - 1] / 1000.0 : value;
        }
        return results;
    }

    /** The samples of each series that lie in the range of any time. */
    List<RangeSamples> samples(Expression.Range range, Grid seen) {
        long from = seen.start() - range.millis() + 1;
        List<RangeSamples> points = new ArrayList<>();
        for (Series series : select(range.selector(), from, seen.end())) {
            RangeSamples samples = RangeSamples.of(series);
            if (samples.times().length > 0) {
                points.add(samples);
            }
        }
        return points;
    }

    private List<Series> select(Expression.Selector selector, long from, long to) {
        context.budget().checkTime();
        return context.source().select(selector.matchers(), from, to, context.budget()).stream()
                .map(context.histograms()::taken)
                .toList();
    }
}
