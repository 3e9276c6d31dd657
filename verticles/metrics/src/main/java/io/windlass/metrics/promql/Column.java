package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.Arrays;

/**
 * A series of results: a value for each time of a {@link Grid}, or {@link #ABSENT}.
 *
 * @param unnamed whether the metric name is dropped at the end of the query
 */
record Column(Labels labels, boolean unnamed, double[] values) {

    /** The mark of a time without a value. No result is a stale marker, so its bits are free. */
    static final double ABSENT = Series.STALE_MARKER;

    Column(Labels labels, double[] values) {
        this(labels, false, values);
    }

    Column with(double[] next) {
        return new Column(labels, unnamed, next);
    }

    static double[] absent(int count) {
        double[] values = new double[count];
        Arrays.fill(values, ABSENT);
        return values;
    }

    static boolean isPresent(double value) {
        return !Series.isStale(value);
    }

    boolean has(int index) {
        return isPresent(values[index]);
    }

    boolean isEmpty() {
        for (double value : values) {
            if (isPresent(value)) {
                return false;
            }
        }
        return true;
    }
}
