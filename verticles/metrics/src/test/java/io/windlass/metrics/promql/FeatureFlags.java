package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What Prometheus 3.14 has behind {@code --enable-feature}, as far as it concerns queries. */
final class FeatureFlags {
    /** Changes results, and shows neither in a query nor in its series. */
    static final String DELAYED_NAME_REMOVAL = "promql-delayed-name-removal";

    private static final Set<String> FUNCTIONS =
            Set.of(("double_exponential_smoothing end histogram_quantiles info limit_ratio limitk"
                            + " mad_over_time max_of min_of range sort_by_label"
                            + " sort_by_label_desc start start_timestamp step"
                            + " ts_of_first_over_time ts_of_last_over_time"
                            + " ts_of_max_over_time ts_of_min_over_time")
                    .split(" ", -1));
    private static final Pattern REFUSED_FUNCTION =
            Pattern.compile("function (?:with name )?\"(\\w+)\"(?: is not enabled)?$");
    private static final Pattern REFUSED_WORD = Pattern.compile("unexpected identifier \"(\\w+)\"");
    private static final Pattern FILL = Pattern.compile("\\bfill(_left|_right)?\\s*\\(");

    private FeatureFlags() {}

    /** The flag that a query needs. The parser tells a function from the same word elsewhere. */
    static Optional<String> ofQuery(String query) {
        try {
            Engine.check(query);
            return Optional.empty();
        } catch (QueryException refusal) {
            Matcher function = REFUSED_FUNCTION.matcher(refusal.getMessage());
            if (function.find() && FUNCTIONS.contains(function.group(1))) {
                return Optional.of("promql-experimental-functions");
            }
            Matcher word = REFUSED_WORD.matcher(refusal.getMessage());
            if (word.find() && Set.of("anchored", "smoothed").contains(word.group(1))) {
                return Optional.of("promql-extended-range-selectors");
            }
            return Optional.of("promql-binop-fill-modifiers")
                    .filter(flag -> FILL.matcher(query).find());
        }
    }

    /** The flag that the queries over a series of a {@code load} need. */
    static Optional<String> ofSeries(String line) {
        if (line.matches("[^\\s{]*(\\{.*})?@st\\s.*")) {
            return Optional.of("use-start-timestamps");
        }
        return Optional.of("type-and-unit-labels").filter(flag -> line.matches(".*\\b__(type|unit)__\\s*=.*"));
    }
}
