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

    /** The warning for a result that is not from the node's engine. */
    public static final String BY_STORE = "the query reads too many samples for this node, so VictoriaMetrics has"
            + " evaluated it: the result can differ from that of Prometheus";

    /** Returns the first {@code limit} series, with a warning if there are more. */
    public QueryResult limited(int limit) {
        if (series.size() <= limit) {
            return this;
        }
        return new QueryResult(type, series.subList(0, limit), text, warnings, infos).warning(TRUNCATED);
    }

    /** Returns a copy with one more warning. */
    public QueryResult warning(String warning) {
        List<String> all = new ArrayList<>(warnings);
        all.add(warning);
        return new QueryResult(type, series, text, all, infos);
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
