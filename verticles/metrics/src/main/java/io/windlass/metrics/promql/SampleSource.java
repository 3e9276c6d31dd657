package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A store of samples, as queries read it. */
public interface SampleSource {

    /** A store without samples. */
    SampleSource EMPTY = (matchers, fromMillis, toMillis, budget, reader) -> {};

    /**
     * Passes the series that pass all matchers to {@code reader}, one at a time, with their samples
     * of a range of time, both ends included. Series without a sample in the range may be left out.
     * They may come in any order, and no two have the same labels. Rollups may bring a sample on
     * either side of the range.
     *
     * @param budget counts the samples of each series while they are loaded
     * @throws QueryException if the budget is used up
     */
    void read(List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget, Consumer<Series> reader);

    /** Runs a query over the samples that the store has now, so that all its selectors see the same scrapes. */
    default <T> T isolated(Function<SampleSource, T> query) {
        return query.apply(this);
    }

    /** The same series all at once. */
    default List<Series> select(List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget) {
        List<Series> all = new ArrayList<>();
        read(matchers, fromMillis, toMillis, budget, all::add);
        return all;
    }
}
