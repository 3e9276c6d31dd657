package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.series.Totals;
import java.util.Optional;

/**
 * The input of a range function: the samples of a series without its stale markers, or the values
 * of a subquery.
 *
 * @param totals the counts and sums of rollups; empty for raw samples
 */
record RangeSamples(Labels labels, boolean unnamed, long[] times, double[] values, Optional<Totals> totals) {

    static RangeSamples of(Series series) {
        int stale = 0;
        for (int i = 0; i < series.size(); i++) {
            stale += Series.isStale(series.value(i)) ? 1 : 0;
        }
        if (stale == 0) {
            return new RangeSamples(series.labels(), false, series.times(), series.values(), series.totals());
        }
        return present(series.labels(), false, series.times(), series.values(), series.totals(), stale);
    }

    static RangeSamples of(Column column, Grid grid) {
        double[] values = column.values();
        long[] times = new long[values.length];
        int absent = 0;
        for (int i = 0; i < values.length; i++) {
            times[i] = grid.time(i);
            absent += Column.isPresent(values[i]) ? 0 : 1;
        }
        return present(column.labels(), column.unnamed(), times, values, Optional.empty(), absent);
    }

    /** Keeps only the float samples. */
    RangeSamples numbers() {
        double[] left = NativeHistograms.left(values);
        int absent = 0;
        for (double value : left) {
            absent += Column.isPresent(value) ? 0 : 1;
        }
        return present(labels, unnamed, times, left, totals, absent);
    }

    private static RangeSamples present(
            Labels labels, boolean unnamed, long[] times, double[] values, Optional<Totals> totals, int absent) {
        int[] kept = new int[times.length - absent];
        long[] keptTimes = new long[times.length - absent];
        double[] keptValues = new double[times.length - absent];
        int at = 0;
        for (int i = 0; i < times.length; i++) {
            if (Column.isPresent(values[i])) {
                keptTimes[at] = times[i];
                keptValues[at] = values[i];
                kept[at++] = i;
            }
        }
        return new RangeSamples(labels, unnamed, keptTimes, keptValues, totals.map(all -> all.pick(kept)));
    }
}
