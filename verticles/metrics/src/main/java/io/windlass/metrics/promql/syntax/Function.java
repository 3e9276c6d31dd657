package io.windlass.metrics.promql.syntax;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A function and the types of its arguments.
 *
 * @param optional how many of the last arguments may be missing; if the last one may be repeated,
 *     -1
 * @param experimental whether Prometheus has it behind a flag
 */
public record Function(
        String name, List<Expression.Type> arguments, int optional, Expression.Type result, boolean experimental) {

    /**
     * Functions by the types of their arguments: v is an instant vector, m a range vector, s a
     * scalar and t a text; a question mark stands behind one that may be missing, a star behind one
     * that may be missing or repeated.
     */
    private static final Map<String, String> VECTORS = Map.ofEntries(
            Map.entry(
                    "v",
                    "abs absent acos acosh asin asinh atan atanh ceil cos cosh deg exp"
                            + " floor histogram_avg histogram_count histogram_stddev"
                            + " histogram_stdvar histogram_sum ln log10 log2 rad sgn"
                            + " sin sinh sort sort_desc sqrt tan tanh timestamp"),
            Map.entry("v?", "day_of_month day_of_week day_of_year days_in_month hour minute month" + " year"),
            Map.entry(
                    "m",
                    "absent_over_time avg_over_time changes count_over_time delta deriv"
                            + " first_over_time idelta increase irate last_over_time"
                            + " max_over_time min_over_time present_over_time rate"
                            + " resets stddev_over_time stdvar_over_time sum_over_time"),
            Map.entry("vs", "clamp_max clamp_min"),
            Map.entry("vs?", "round"),
            Map.entry("vss", "clamp"),
            Map.entry("sv", "histogram_quantile"),
            Map.entry("ssv", "histogram_fraction"),
            Map.entry("sm", "quantile_over_time"),
            Map.entry("ms", "predict_linear"),
            Map.entry("s", "vector"),
            Map.entry("vtttt", "label_replace"),
            Map.entry("vttt*", "label_join"));

    private static final Map<String, String> EXPERIMENTAL = Map.of(
            "m",
            "mad_over_time ts_of_first_over_time ts_of_last_over_time" + " ts_of_max_over_time ts_of_min_over_time",
            "mss",
            "double_exponential_smoothing",
            "vt*",
            "sort_by_label sort_by_label_desc");

    private static final Map<String, Function> ALL = all();

    private static Map<String, Function> all() {
        Map<String, Function> all = new HashMap<>();
        VECTORS.forEach((types, names) -> declare(all, types, names, Expression.Type.VECTOR, false));
        EXPERIMENTAL.forEach((types, names) -> declare(all, types, names, Expression.Type.VECTOR, true));
        declare(all, "v", "scalar", Expression.Type.SCALAR, false);
        declare(all, "", "time pi", Expression.Type.SCALAR, false);
        declare(all, "", "start end range step", Expression.Type.SCALAR, true);
        declare(all, "ss", "min_of max_of", Expression.Type.SCALAR, true);
        return Map.copyOf(all);
    }

    private static void declare(
            Map<String, Function> all, String types, String names, Expression.Type result, boolean isNew) {
        List<Expression.Type> arguments = new ArrayList<>();
        int optional = 0;
        for (int i = 0; i < types.length(); i++) {
            switch (types.charAt(i)) {
                case 'v' -> arguments.add(Expression.Type.VECTOR);
                case 'm' -> arguments.add(Expression.Type.MATRIX);
                case 's' -> arguments.add(Expression.Type.SCALAR);
                case 't' -> arguments.add(Expression.Type.STRING);
                case '*' -> optional = -1;
                default -> optional = 1;
            }
        }
        for (String name : names.split(" ", -1)) {
            all.put(name, new Function(name, List.copyOf(arguments), optional, result, isNew));
        }
    }

    static Optional<Function> named(String name) {
        return Optional.ofNullable(ALL.get(name));
    }

    public static List<Function> declared() {
        return List.copyOf(ALL.values());
    }

    int least() {
        return arguments.size() - Math.abs(optional);
    }

    int most() {
        return optional < 0 ? Integer.MAX_VALUE : arguments.size();
    }

    public Expression.Type argument(int index) {
        return arguments.get(Math.min(index, arguments.size() - 1));
    }
}
