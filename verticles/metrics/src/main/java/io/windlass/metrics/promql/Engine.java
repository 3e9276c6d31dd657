package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.DurationParser.Scope;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Matchers;
import io.windlass.metrics.promql.syntax.Parser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Answers queries over a store of samples. Safe for several threads if the store is. */
public final class Engine {

    /** The most samples of a series that a range query may ask for. */
    public static final int MAX_POINTS = 11_000;

    /** The step of a subquery that names none, unless the engine has another. */
    public static final long SUBQUERY_MILLIS = 60_000;

    private final SampleSource source;
    private final boolean experimental;
    private final long lookbackMillis;
    private final LongSupplier subqueryMillis;

    public Engine(SampleSource source) {
        this(source, false);
    }

    /**
     * Creates an engine.
     *
     * @param experimental whether queries may use functions that Prometheus has behind a flag;
     *     metric names are then dropped only at the end of a query, so label functions can read
     *     them
     */
    Engine(SampleSource source, boolean experimental) {
        this(source, experimental, Context.LOOKBACK_MILLIS, () -> SUBQUERY_MILLIS);
    }

    private Engine(SampleSource source, boolean experimental, long lookbackMillis, LongSupplier subqueryMillis) {
        this.subqueryMillis = subqueryMillis;
        this.lookbackMillis = lookbackMillis;
        this.source = source;
        this.experimental = experimental;
    }

    /** An engine whose selectors ignore samples older than {@code millis}. */
    public Engine withLookback(long millis) {
        return new Engine(source, experimental, millis, subqueryMillis);
    }

    /** An engine that asks {@code millis} for the step of a subquery that names none. */
    public Engine withSubqueryStep(LongSupplier millis) {
        return new Engine(source, experimental, lookbackMillis, millis);
    }

    /** Runs several queries over the same scrapes. */
    public <T> T isolated(Function<Engine, T> queries) {
        return source.isolated(
                samples -> queries.apply(new Engine(samples, experimental, lookbackMillis, subqueryMillis)));
    }

    /**
     * Parses a query without evaluating it.
     *
     * @throws QueryException if it cannot be read
     */
    public static void check(String query) {
        Parser.parse(query, false);
    }

    /**
     * The result at one time.
     *
     * @throws QueryException if the query cannot be read or has no result
     */
    public QueryResult instant(String query, long atMillis, SampleBudget budget) {
        if (source instanceof QuerySource outside) {
            return overRawSamples(
                    outside,
                    budget,
                    engine -> engine.instant(query, atMillis, budget),
                    () -> outside.instant(query, atMillis, budget));
        }
        return source.isolated(samples -> instant(samples, query, atMillis, budget));
    }

    private QueryResult instant(SampleSource samples, String query, long atMillis, SampleBudget budget) {
        Expression expression = parse(query, Scope.INSTANT, budget);
        Grid grid = new Grid(atMillis, 0, 1);
        Remarks remarks = new Remarks(query);
        Evaluator evaluator = evaluator(samples, grid, budget, remarks);
        if (expression.type() == Expression.Type.MATRIX) {
            return answer(QueryResult.Type.MATRIX, samples(evaluator, expression), "", remarks);
        }
        Value value = evaluator.evaluate(expression);
        if (value instanceof Value.Text text) {
            return answer(QueryResult.Type.STRING, List.of(), text.value(), remarks);
        }
        QueryResult.Type type = value instanceof Value.Scalar ? QueryResult.Type.SCALAR : QueryResult.Type.VECTOR;
        return answer(type, series(value, grid, evaluator), "", remarks);
    }

    /**
     * The results at times from a start to an end, both included, sorted by labels.
     *
     * @throws QueryException if the query cannot be read or has no result
     */
    public QueryResult range(String query, long fromMillis, long toMillis, long stepMillis, SampleBudget budget) {
        if (stepMillis <= 0) {
            throw QueryException.badData(
                    "zero or negative query resolution step widths are not accepted. Try a positive" + " integer");
        }
        if (toMillis < fromMillis) {
            throw QueryException.badData("end timestamp must not be before start time");
        }
        if ((toMillis - fromMillis) / stepMillis > MAX_POINTS) {
            throw QueryException.badData("exceeded maximum resolution of 11,000 points per timeseries. Try decreasing"
                    + " the query resolution (?step=XX)");
        }
        if (source instanceof QuerySource outside) {
            return overRawSamples(
                    outside,
                    budget,
                    engine -> engine.range(query, fromMillis, toMillis, stepMillis, budget),
                    () -> outside.range(query, fromMillis, toMillis, stepMillis, budget));
        }
        Scope scope = new Scope(stepMillis / 1000.0, (toMillis - fromMillis) / 1000.0);
        Expression expression = parse(query, scope, budget);
        if (expression.type() != Expression.Type.VECTOR && expression.type() != Expression.Type.SCALAR) {
            throw QueryException.badData("invalid expression type "
                    + Labels.quoted(expression.type().described())
                    + " for range query, must be Scalar or instant Vector");
        }
        int count = (int) ((toMillis - fromMillis) / stepMillis) + 1;
        Grid grid = new Grid(fromMillis, stepMillis, count);
        Remarks remarks = new Remarks(query);
        List<Series> series = source.isolated(samples -> {
            Evaluator evaluator = evaluator(samples, grid, budget, remarks);
            return new ArrayList<>(series(evaluator.evaluate(expression), grid, evaluator));
        });
        series.sort(Comparator.comparing(Series::labels));
        return answer(QueryResult.Type.MATRIX, series, "", remarks);
    }

    /** The result of this engine for a store with another dialect, unless the store has to evaluate the query. */
    private QueryResult overRawSamples(
            QuerySource store,
            SampleBudget budget,
            Function<Engine, QueryResult> query,
            Supplier<QueryResult> byStore) {
        if (!store.hasOwnDialect()) {
            return byStore.get();
        }
        AtomicBoolean isAsked = new AtomicBoolean();
        Engine engine = new Engine((matchers, from, to, memory, reader) -> {
            isAsked.set(true);
            store.read(matchers, from, to, memory, reader);
        });
        try {
            QueryResult result = budget.attempt(() -> query.apply(engine.withSubqueryStep(subqueryMillis)));
            if (!isAsked.get()) {
                // A Watchdog has no selector, and has to fail with the store.
                store.instant("vector(1)", System.currentTimeMillis(), budget);
            }
            return result;
        } catch (QueryException trouble) {
            if (trouble.isLeftToStore()) {
                return trouble.isTooLarge() ? byStore.get().warning(QueryResult.BY_STORE) : byStore.get();
            }
            throw trouble;
        }
    }

    private Expression parse(String query, Scope scope, SampleBudget budget) {
        return Parser.parse(query, scope, Matchers.limit().andThen(budget::takeBytes), experimental);
    }

    private Evaluator evaluator(SampleSource samples, Grid grid, SampleBudget budget, Remarks remarks) {
        Columns columns = new Columns(experimental);
        NativeHistograms histograms = new NativeHistograms(budget, remarks);
        return new Evaluator(
                new Context(samples, budget, grid, columns, remarks, histograms, lookbackMillis, subqueryMillis), grid);
    }

    private static List<Series> samples(Evaluator evaluator, Expression range) {
        List<Series> series = new ArrayList<>();
        evaluator.points(range, RollupFill.Shape.NONE, points -> {
            Labels labels = points.unnamed() ? points.labels().withoutMetric() : points.labels();
            if (points.times().length > 0) {
                evaluator.context().budget().takeColumn(labels, 2L * points.times().length);
                series.add(evaluator.context().histograms().told(new Series(labels, points.times(), points.values())));
            }
            return points.values();
        });
        return series;
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Series> series(Value value, Grid grid, Evaluator evaluator) {
        long[] times = new long[grid.count()];
        Arrays.setAll(times, grid::time);
        if (value instanceof Value.Scalar scalar) {
            return List.of(new Series(Labels.EMPTY, times, scalar.values()));
        }
        List<Series> all = new ArrayList<>();
        for (Column column : Columns.finish(((Value.Vector) value).columns())) {
            Series series = new Series(column.labels(), times, column.values());
            RangeSamples present = RangeSamples.of(series);
            int size = present.times().length;
            if (size < times.length) {
                evaluator.context().budget().takeColumn(Labels.EMPTY, 2L * size);
                series = new Series(column.labels(), present.times(), present.values());
            }
            if (size > 0) {
                all.add(evaluator.context().histograms().told(series));
            }
        }
        return all;
    }

    private static QueryResult answer(QueryResult.Type type, List<Series> series, String text, Remarks remarks) {
        return new QueryResult(type, series, text, remarks.warnings(), remarks.infos());
    }
}
