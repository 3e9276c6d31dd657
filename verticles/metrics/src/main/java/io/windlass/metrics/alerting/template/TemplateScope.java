package io.windlass.metrics.alerting.template;

import io.windlass.metrics.promql.series.Series;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The input of the templates of an alert.
 *
 * @param nowMillis the time of the evaluation
 * @param query evaluates PromQL at that time
 */
public record TemplateScope(
        Map<String, String> labels,
        double value,
        long nowMillis,
        Function<String, List<Series>> query,
        Map<String, String> externalLabels,
        String externalUrl) {

    /** A scope without external labels and without an address. */
    public TemplateScope(
            Map<String, String> labels, double value, long nowMillis, Function<String, List<Series>> query) {
        this(labels, value, nowMillis, query, Map.of(), "");
    }

    /** The variables that Prometheus declares. */
    static final List<String> VARIABLES = List.of("$", "$labels", "$value", "$externalLabels", "$externalURL");

    /** The values of {@link #VARIABLES}, in a new map that a template may change. */
    Map<String, Object> variables() {
        Map<String, Object> data =
                Map.of("Labels", labels, "Value", value, "ExternalLabels", externalLabels, "ExternalURL", externalUrl);
        return new HashMap<>(Map.of(
                "$", data,
                "$labels", labels,
                "$value", value,
                "$externalLabels", externalLabels,
                "$externalURL", externalUrl));
    }
}
