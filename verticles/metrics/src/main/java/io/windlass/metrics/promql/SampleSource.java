package io.windlass.metrics.promql;

import java.util.List;

/** A store of samples, as queries read it. */
public interface SampleSource {

    /**
     * The series that pass all matchers, with their samples of a range of time, both ends included.
     * Series without a sample in the range may be left out. They may come in any order, and no two
     * have the same labels.
     *
     * @param budget counts the samples of each series before they are loaded
     * @throws QueryException if the budget is used up
     */
    List<Series> select(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget);
}
