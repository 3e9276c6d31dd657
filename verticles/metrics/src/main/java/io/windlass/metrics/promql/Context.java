package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Series;
import java.util.function.LongSupplier;

/**
 * The state that all parts of a query share.
 *
 * @param grid the times that the client asks for, to which {@code @ start()} refers
 */
record Context(
        SampleSource source,
        SampleBudget budget,
        Grid grid,
        Columns columns,
        Remarks remarks,
        NativeHistograms histograms,
        long lookbackMillis,
        LongSupplier subqueryMillis) {

    /** The default lookback: a selector ignores samples older than this. */
    static final long LOOKBACK_MILLIS = 300_000;

    /** The same query over a store that has only {@code series}. */
    Context over(Series series, SampleBudget charged) {
        SampleSource one = (matchers, from, to, same, reader) -> reader.accept(series);
        return new Context(one, charged, grid, columns, remarks, histograms, lookbackMillis, subqueryMillis);
    }
}
