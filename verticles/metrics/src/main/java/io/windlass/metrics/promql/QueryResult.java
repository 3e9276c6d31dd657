package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The result of a query.
 *
 * @param series series with their samples; one without labels for a scalar, none for a string
 * @param text the result of a query that is a string
 */
public record QueryResult(Type type, List<Series> series, String text, List<String> warnings, List<String> infos) {

    /** The warning of Prometheus for an answer that {@code limit} has cut. */
    public static final String TRUNCATED = "results truncated due to limit";

    /** Returns the first {@code limit} series, with a warning if there are more. */
    public QueryResult limited(int limit) {
        if (series.size() <= limit) {
            return this;
        }
        List<String> all = new ArrayList<>(warnings);
        all.add(TRUNCATED);
        return new QueryResult(type, series.subList(0, limit), text, all, infos);
    }

    /** Types of results, with their names in the HTTP API. */
    public enum Type {
        SCALAR,
        VECTOR,
        MATRIX,
        STRING;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
