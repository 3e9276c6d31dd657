package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.math.Mean;
import io.windlass.metrics.promql.math.Quantiles;
import java.util.Arrays;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/** Functions that make one value out of the samples of a range of time. */
final class RangeFunctions {

    /** A function of a non-empty window and up to two scalar arguments. */
    interface RangeFunction {

        /** The value, {@link Column#ABSENT} if the samples have none. */
        double over(Window window, double first, double second);
    }

    /** A function without scalar arguments. */
    private interface Plain {
        double over(Window window);
    }

    private static final Map<String, RangeFunction> ALL = Map.ofEntries(
            plain("rate", Rates::rate),
            plain("increase", Rates::increase),
            plain("delta", Rates::delta),
            plain("irate", Rates::latestRate),
            plain("idelta", Rates::latestDelta),
            plain("deriv", Rates::slope),
            Map.entry("predict_linear", (window, by, none) -> Rates.predicted(window, by)),
            plain("changes", RangeFunctions::changes),
            plain("resets", RangeFunctions::resets),
            plain("avg_over_time", RangeFunctions::average),
            plain("sum_over_time", RangeFunctions::sum),
            plain("count_over_time", RangeFunctions::count),
            plain("min_over_time", window -> fold(window, RangeFunctions::lesser)),
            plain("max_over_time", window -> fold(window, RangeFunctions::greater)),
            plain("last_over_time", Window::last),
            plain("first_over_time", window -> window.value(0)),
            plain("present_over_time", window -> 1),
            plain("stdvar_over_time", w -> Mean.variance(w.copy(), w.size())),
            plain("stddev_over_time", w -> Math.sqrt(Mean.variance(w.copy(), w.size()))),
            Map.entry("quantile_over_time", (w, share, none) -> Quantiles.of(share, w.copy(), w.size())),
            plain("mad_over_time", RangeFunctions::medianDistance),
            plain("ts_of_first_over_time", w -> w.time(0) / 1000.0),
            plain("ts_of_last_over_time", w -> w.time(w.size() - 1) / 1000.0),
            plain("ts_of_min_over_time", w -> timeOf(w, fold(w, RangeFunctions::lesser))),
            plain("ts_of_max_over_time", w -> timeOf(w, fold(w, RangeFunctions::greater))),
            Map.entry("double_exponential_smoothing", RangeFunctions::smoothed));

    private RangeFunctions() {}

    private static Map.Entry<String, RangeFunction> plain(String name, Plain function) {
        return Map.entry(name, (window, first, second) -> function.over(window));
    }

    static RangeFunction named(String name) {
        return ALL.get(name);
    }

    static boolean has(String name) {
        return ALL.containsKey(name);
    }

    /** Whether a function returns samples unchanged, and so keeps the metric name. */
    static boolean keepsName(String name) {
        return name.equals("last_over_time") || name.equals("first_over_time");
    }

    private static double changes(Window window) {
        int changes = 0;
        for (int i = 1; i < window.size(); i++) {
            double before = window.value(i - 1);
            double value = window.value(i);
            boolean bothUnknown = Double.isNaN(before) && Double.isNaN(value);
            changes += value != before && !bothUnknown ? 1 : 0;
        }
        return changes;
    }

    private static double resets(Window window) {
        int resets = 0;
        for (int i = 1; i < window.size(); i++) {
            resets += window.value(i) < window.value(i - 1) ? 1 : 0;
        }
        return resets;
    }

    private static double count(Window window) {
        double counted = window.counted();
        return counted > 0 ? Math.rint(counted) : window.size();
    }

    private static double average(Window window) {
        double counted = window.counted();
        if (counted > 0) {
            return window.summed() / counted;
        }
        Mean mean = new Mean();
        for (int i = 0; i < window.size(); i++) {
            mean.add(window.value(i));
        }
        return mean.mean();
    }

    private static double sum(Window window) {
        if (window.counted() > 0) {
            return window.summed();
        }
        Mean mean = new Mean();
        for (int i = 0; i < window.size(); i++) {
            mean.addToSum(window.value(i));
        }
        return mean.total();
    }

    private static double fold(Window window, DoubleBinaryOperator choice) {
        double chosen = window.value(0);
        for (int i = 1; i < window.size(); i++) {
            chosen = choice.applyAsDouble(chosen, window.value(i));
        }
        return chosen;
    }

    /** The lesser of two numbers, where any number is preferred to NaN. */
    static double lesser(double one, double other) {
        return other < one || Double.isNaN(one) ? other : one;
    }

    static double greater(double one, double other) {
        return other > one || Double.isNaN(one) ? other : one;
    }

    private static double timeOf(Window window, double value) {
        int at = window.size() - 1;
        while (at > 0 && window.value(at) != value) {
            at--;
        }
        return window.time(at) / 1000.0;
    }

    private static double medianDistance(Window window) {
        double[] values = window.copy();
        if (Arrays.stream(values).anyMatch(Double::isNaN)) {
            return Double.NaN;
        }
        double median = Quantiles.of(0.5, values, values.length);
        double[] distances = Arrays.stream(window.copy())
                .map(value -> Math.abs(value - median))
                .toArray();
        return Quantiles.of(0.5, distances, distances.length);
    }

    /** Smoothing by Holt and Winters, with a factor for the level and one for the trend. */
    private static double smoothed(Window window, double level, double trend) {
        if (!(level > 0 && level < 1)) {
            throw invalidFactor("smoothing", level);
        }
        if (!(trend > 0 && trend < 1)) {
            throw invalidFactor("trend", trend);
        }
        if (window.size() < 2) {
            return Column.ABSENT;
        }
        double before = 0;
        double smooth = window.value(0);
        double slope = window.value(1) - window.value(0);
        for (int i = 1; i < window.size(); i++) {
            if (i > 1) {
                slope = trend * (smooth - before) + (1 - trend) * slope;
            }
            before = smooth;
            smooth = level * window.value(i) + (1 - level) * (smooth + slope);
        }
        return smooth;
    }

    private static QueryException invalidFactor(String name, double factor) {
        String message = "invalid %s factor. Expected: 0 < %s factor < 1, got: %f";
        return QueryException.execution(message.formatted(name, name, factor));
    }
}
