package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.Series;

/**
 * Fills the time between the samples that {@link Downsampling} has left of each hour. A query at
 * one moment looks back for five minutes, and would find most of a year empty.
 *
 * <p>Between two samples of a counter lie values on a line, so that its rate is even; others keep
 * their value until the next sample.
 */
final class GapFilling {
    private static final long STEP_MILLIS = 240_000;

    /** A longer gap is real, since a rollup keeps a sample of every hour. */
    private static final long GAP_MILLIS = 2 * Resolution.HOUR.millis();

    private final long untilMillis;
    private final SampleBudget budget;

    /** Fills times before {@code untilMillis}. */
    GapFilling(long untilMillis, SampleBudget budget) {
        this.untilMillis = untilMillis;
        this.budget = budget;
    }

    /** Returns the sorted {@code samples} with their gaps filled. */
    SampleList of(SampleList samples, boolean isCounter) {
        SampleList filled = new SampleList(samples.size());
        for (int i = 0; i < samples.size(); i++) {
            filled.add(samples.time(i), samples.value(i), samples.count(i), samples.sum(i));
            if (i + 1 < samples.size() && samples.time(i) < untilMillis) {
                fill(samples, i, isCounter, filled);
            }
        }
        return filled;
    }

    private void fill(SampleList samples, int index, boolean isCounter, SampleList into) {
        long start = samples.time(index);
        long gap = samples.time(index + 1) - start;
        double value = samples.value(index);
        if (gap <= STEP_MILLIS || gap > GAP_MILLIS || Series.isStale(value)) {
            return;
        }
        budget.take(gap / STEP_MILLIS);
        double rise = samples.value(index + 1) - value;
        boolean isLine = isCounter && rise > 0;
        for (long after = STEP_MILLIS; after < gap; after += STEP_MILLIS) {
            into.add(start + after, isLine ? value + rise * after / gap : value, 0, 0);
        }
    }
}
