package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.math.MathFunctions;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the samples of selectors, series by series. */
final class Selection {
    private static final Set<String> BOUNDS = Set.of("round", "clamp", "clamp_min", "clamp_max");

    /** Computes values from the samples of a series. */
    interface Reader<T> {
        /** Returns the values that outlast the samples, so that their native histograms stay. */
        double[] read(T samples);
    }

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
        List<Column> columns = new ArrayList<>();
        select(selector, context.lookbackMillis(), seen, RollupFill.Shape.VALUES, series -> {
            Column column = new Column(series.labels(), latest(series.times(), series.values(), seen, times));
            if (!column.isEmpty()) {
                context.budget().takeColumn(column.labels(), grid.count());
                columns.add(column);
            }
            return column.values();
        });
        return columns;
    }

    private double[] latest(long[] times, double[] values, Grid seen, boolean wantsTimes) {
        double[] results = new double[seen.count()];
        int next = 0;
        for (int i = 0; i < results.length; i++) {
            long time = seen.time(i);
            while (next < times.length && times[next] <= time) {
                next++;
            }
            boolean there = next > 0 && times[next - 1] > time - context.lookbackMillis();
            double value = there ? values[next - 1] : Column.ABSENT;
            boolean asTime = wantsTimes && Column.isPresent(value);
            results[i] = asTime ? times[next - 1] / 1000.0 : value;
        }
        return results;
    }

    /** Reads the samples of each series that lie in the range of any time. */
    void samples(Expression.Range range, Grid seen, RollupFill.Shape shape, Reader<RangeSamples> reader) {
        select(range.selector(), range.millis(), seen, shape, series -> {
            RangeSamples samples = RangeSamples.of(series);
            return samples.times().length > 0 ? reader.read(samples) : samples.values();
        });
    }

    private void select(
            Expression.Selector selector, long millis, Grid seen, RollupFill.Shape shape, Reader<Series> reader) {
        NativeHistograms histograms = context.histograms();
        read(selector, millis, seen, series -> {
            int first = histograms.count();
            Series read = histograms.taken(series);
            if (read.totals().isPresent()) {
                RollupFill fill = new RollupFill(read, shape, millis, seen);
                context.remarks().warn(fill.warning(), selector.start());
                read = fill.filled(context.budget());
            }
            histograms.keepOnly(first, reader.read(read));
        });
    }

    /** Reads the stored series of {@code range} for all times of {@code grid}. */
    void read(Expression.Range range, Grid grid, Consumer<Series> reader) {
        read(range.selector(), range.millis(), range.selector().timing().of(grid, context.grid()), reader);
    }

    private void read(Expression.Selector selector, long millis, Grid seen, Consumer<Series> reader) {
        SampleBudget budget = context.budget();
        budget.checkTime();
        context.source().read(selector.matchers(), seen.start() - millis + 1, seen.end(), budget, series -> {
            reader.accept(series);
            budget.releaseSamples();
            budget.checkTime();
        });
    }

    /**
     * The range that {@code vector} reads, if each of its columns follows from one stored series
     * alone. Series of several metrics do not: they may be merged when their names are dropped.
     */
    Optional<Expression.Range> soleRange(Expression vector) {
        if (vector instanceof Expression.Selector selector) {
            return Optional.of(new Expression.Range(selector, context.lookbackMillis(), selector.start()));
        }
        if (vector instanceof Expression.Range range) {
            return Optional.of(range);
        }
        List<Expression> inputs = seriesWiseInputs(vector).stream()
                .filter(input -> !isConstant(input))
                .toList();
        return inputs.size() == 1 ? soleRange(inputs.get(0)).filter(Selection::isOfOneMetric) : Optional.empty();
    }

    /** The operands of an expression that treats each series by itself; none for others. */
    private static List<Expression> seriesWiseInputs(Expression expression) {
        if (expression instanceof Expression.Call call) {
            String name = call.function().name();
            boolean isOverTime = RangeFunctions.has(name) && !name.equals("absent_over_time");
            return isOverTime || MathFunctions.has(name) || BOUNDS.contains(name) ? call.arguments() : List.of();
        }
        return operands(expression);
    }

    private static List<Expression> operands(Expression expression) {
        if (expression instanceof Expression.Binary binary) {
            return List.of(binary.left(), binary.right());
        }
        return expression instanceof Expression.Negation negation ? List.of(negation.of()) : List.of();
    }

    private static boolean isConstant(Expression expression) {
        List<Expression> operands = operands(expression);
        for (Expression operand : operands) {
            if (!isConstant(operand)) {
                return false;
            }
        }
        return expression instanceof Expression.Constant || !operands.isEmpty();
    }

    private static boolean isOfOneMetric(Expression.Range range) {
        return range.selector().matchers().stream()
                .anyMatch(one -> one.kind() == Matcher.Kind.EQUAL && one.name().equals(Labels.METRIC));
    }
}
