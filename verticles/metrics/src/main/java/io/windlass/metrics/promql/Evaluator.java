package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Aggregator;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.InfixOperator;
import io.windlass.metrics.promql.syntax.Timing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Evaluates expressions at all times of a grid at once. */
final class Evaluator {
    private static final long SUBQUERY_STEPS_MAX = 20_000_000;
    private static final int SERIES_WORK = 100;
    private static final double[] NO_VALUES = {};

    private final Context context;
    private final Grid grid;
    private final Selection selection;

    Evaluator(Context context, Grid grid) {
        this.context = context;
        this.grid = grid;
        this.selection = new Selection(context);
    }

    Context context() {
        return context;
    }

    Grid grid() {
        return grid;
    }

    /**
     * The value of an expression. Its operands leave the budget, and the value takes their place.
     */
    Value evaluate(Expression expression) {
        long before = context.budget().columnBytes();
        Value value = compute(expression);
        context.budget().holdColumns(before);
        take(value);
        return value;
    }

    private void take(Value value) {
        if (value instanceof Value.Vector vector) {
            vector.columns().forEach(column -> context.budget().takeColumn(column.labels(), grid.count()));
        } else {
            context.budget().takeColumn(Labels.EMPTY, grid.count());
        }
    }

    /** The value of an expression, with room for a changed copy of it. */
    private Value operand(Expression expression) {
        Value value = evaluate(expression);
        take(value);
        return value;
    }

    /**
     * Passes the columns of a vector to {@code reader}, with only one in memory where possible.
     *
     * @param keepsHistograms whether {@code reader} goes on to use their native histograms
     */
    private void each(Expression vector, boolean keepsHistograms, Consumer<Column> reader) {
        Optional<Expression.Range> range = selection.soleRange(vector);
        if (range.isEmpty()) {
            ((Value.Vector) evaluate(vector)).columns().forEach(reader);
            return;
        }
        SampleBudget budget = context.budget();
        // The reader of a subquery shares the remarks with its input, so it stays on one thread.
        boolean isPiped = !keepsHistograms && grid.count() > 1 && budget.takeSpare(Pipeline.BYTES);
        Pipeline pipeline = new Pipeline(reader);
        SampleBudget prepaid = isPiped ? new SampleBudget(Long.MAX_VALUE) : budget;
        selection.read(range.get(), grid, series -> {
            long work = isPiped ? SERIES_WORK + grid.count() + series.size() * windows(range.get()) : Long.MAX_VALUE;
            if (work < Pipeline.BATCH_WORK
                    && !series.hasHistograms()
                    && series.totals().isEmpty()) {
                pipeline.add(() -> new Evaluator(context.over(series, prepaid), grid).compute(vector), work);
                return;
            }
            pipeline.drain();

            int histograms = context.histograms().count();
            long before = budget.columnBytes();
            Value value = new Evaluator(context.over(series, budget), grid).evaluate(vector);
            long own = budget.columnBytes() - before;
            ((Value.Vector) value).columns().forEach(reader);
            budget.holdColumns(budget.columnBytes() - own);
            if (!keepsHistograms) {
                context.histograms().keepOnly(histograms, NO_VALUES);
            }
        });
        pipeline.drain();
        budget.releaseBytes(isPiped ? Pipeline.BYTES : 0);
    }

    /** The number of steps whose range may hold the same sample. */
    private long windows(Expression.Range range) {
        return Math.min(grid.count(), range.millis() / grid.step() + 1);
    }

    private Value compute(Expression expression) {
        if (expression instanceof Expression.Constant number) {
            return new Value.Scalar(constant(number.value()));
        }
        if (expression instanceof Expression.Text text) {
            return new Value.Text(text.value());
        }
        if (expression instanceof Expression.Selector selector) {
            return new Value.Vector(selection.latest(selector, grid, false));
        }
        if (expression instanceof Expression.Call call) {
            return new FunctionCalls(this).evaluate(call);
        }
        if (expression instanceof Expression.Aggregation aggregation) {
            return new Value.Vector(aggregate(aggregation));
        }
        if (expression instanceof Expression.Negation negation) {
            return negate(operand(negation.of()));
        }
        if (expression instanceof Expression.Binary operation) {
            return operate(operation);
        }
        throw new IllegalStateException("a range has no value of its own");
    }

    double[] constant(double value) {
        context.budget().takeColumn(Labels.EMPTY, grid.count());
        double[] values = new double[grid.count()];
        Arrays.fill(values, value);
        return values;
    }

    double[] scalar(Expression expression) {
        return ((Value.Scalar) evaluate(expression)).values();
    }

    List<Column> vector(Expression expression) {
        return ((Value.Vector) operand(expression)).columns();
    }

    String text(Expression expression) {
        return ((Value.Text) evaluate(expression)).value();
    }

    /** The times of the samples that a selector finds, in seconds. */
    List<Column> sampleTimes(Expression.Selector selector) {
        return selection.latest(selector, grid, true);
    }

    private Value negate(Value value) {
        if (value instanceof Value.Vector vector) {
            return new Value.Vector(context.columns().map(vector.columns(), x -> -x, context.histograms()::negated));
        }
        double[] values = ((Value.Scalar) value).values();
        return new Value.Scalar(Arrays.stream(values).map(x -> -x).toArray());
    }

    private Value operate(Expression.Binary operation) {
        Value left = evaluate(operation.left());
        Value right = evaluate(operation.right());
        if (left instanceof Value.Scalar one && right instanceof Value.Scalar other) {
            double[] values = new double[grid.count()];
            for (int i = 0; i < values.length; i++) {
                values[i] = operation.operator().apply(one.values()[i], other.values()[i]);
            }
            return new Value.Scalar(values);
        }
        return new Value.Vector(operate(operation, left, right));
    }

    private List<Column> operate(Expression.Binary operation, Value left, Value right) {
        if (left instanceof Value.Vector vector && right instanceof Value.Scalar scalar) {
            take(left);
            return operate(operation, vector.columns(), scalar.values(), false);
        }
        if (left instanceof Value.Scalar scalar && right instanceof Value.Vector vector) {
            take(right);
            return operate(operation, vector.columns(), scalar.values(), true);
        }
        List<Column> one = ((Value.Vector) left).columns();
        List<Column> other = ((Value.Vector) right).columns();
        if (operation.operator().isSet()) {
            take(operation.operator() == InfixOperator.OR ? right : left);
            return new SetOperation(operation.operator(), operation.matching()).of(one, other, grid.count());
        }
        return new VectorMatch(operation, context).of(one, other, grid.count());
    }

    private List<Column> operate(Expression.Binary operation, List<Column> columns, double[] scalars, boolean first) {
        InfixOperator operator = operation.operator();
        boolean filters = operation.filters();
        List<Column> results = new ArrayList<>(columns.size());
        for (Column column : columns) {
            double[] values = column.values().clone();
            for (int i = 0; i < values.length; i++) {
                if (!Column.isPresent(values[i])) {
                    continue;
                }
                double left = first ? scalars[i] : values[i];
                double right = first ? values[i] : scalars[i];
                if (NativeHistograms.is(values[i]) || operator.isTrim()) {
                    values[i] = context.histograms().apply(operation, left, right);
                } else if (!filters) {
                    values[i] = operator.apply(left, right);
                } else if (!operator.holds(left, right)) {
                    values[i] = Column.ABSENT;
                }
            }
            Column result = column.with(values);
            if (!filters || !result.isEmpty()) {
                results.add(result);
            }
        }
        return filters ? results : context.columns().unnamed(results);
    }

    private List<Column> aggregate(Expression.Aggregation aggregation) {
        Aggregations aggregations = new Aggregations(aggregation, context);
        Optional<Expression> parameter = aggregation.parameter();
        if (aggregation.aggregator() == Aggregator.COUNT_VALUES) {
            String label = text(parameter.orElseThrow());
            return aggregations.countValues(vector(aggregation.of()), label);
        }
        if (parameter.isEmpty()) {
            Reduction reduction = new Reduction(aggregation, context, grid.count());
            each(aggregation.of(), false, column -> reduction.add(aggregations.group(column), column));
            return reduction.finish();
        }
        double[] parameters = scalar(parameter.get());
        List<Column> columns = vector(aggregation.of());
        return aggregation.aggregator() == Aggregator.QUANTILE
                ? aggregations.quantile(columns, parameters)
                : aggregations.choose(columns, parameters);
    }

    /** The end time of the range at each step. */
    Grid seen(Expression range) {
        Timing timing = range instanceof Expression.Range selected
                ? selected.selector().timing()
                : ((Expression.Subquery) range).timing();
        return timing.of(grid, context.grid());
    }

    static long millis(Expression range) {
        return range instanceof Expression.Range selected ? selected.millis() : ((Expression.Subquery) range).millis();
    }

    /** Reads the samples that lie in the range of any step, series by series. */
    void points(Expression range, RollupFill.Shape shape, Selection.Reader<RangeSamples> reader) {
        if (range instanceof Expression.Range selected) {
            selection.samples(selected, seen(range), shape, reader);
            return;
        }
        Expression.Subquery subquery = (Expression.Subquery) range;
        Grid seen = seen(range);
        long step = subquery.stepMillis() == 0 ? context.subqueryMillis().getAsLong() : subquery.stepMillis();
        long start = Math.floorDiv(seen.start() - subquery.millis(), step) * step + step;
        long count = seen.end() < start ? 0 : (seen.end() - start) / step + 1;
        if (count == 0) {
            return;
        }
        if (count > SUBQUERY_STEPS_MAX) {
            throw QueryException.execution("a subquery may have " + SUBQUERY_STEPS_MAX + " steps: use a longer step");
        }
        // The times and the copies of one column.
        context.budget().takeColumn(Labels.EMPTY, 4 * count);
        Grid inner = new Grid(start, step, (int) count);
        Evaluator evaluator = new Evaluator(context, inner);
        Consumer<Column> each = column -> reader.read(RangeSamples.of(column, inner));
        if (subquery.of().type() == Expression.Type.SCALAR) {
            each.accept(new Column(Labels.EMPTY, evaluator.scalar(subquery.of())));
        } else {
            evaluator.each(subquery.of(), true, each);
        }
    }
}
