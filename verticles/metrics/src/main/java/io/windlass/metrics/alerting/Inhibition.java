package io.windlass.metrics.alerting;

import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import java.util.List;
import java.util.Map;

/**
 * A rule that one alert keeps others quiet: a rack without power those of its servers.
 *
 * @param source labels of the alert that does so
 * @param target labels of those that are kept quiet
 * @param equal labels that both have to share; null for none
 */
record Inhibition(
        Map<String, String> source,
        List<String> sourceMatchers,
        Map<String, String> target,
        List<String> targetMatchers,
        List<String> equal) {

    static Inhibition parse(String text) {
        Inhibition inhibition = Json.read(text, Inhibition.class);
        if (inhibition.sources().isEmpty() || inhibition.targets().isEmpty()) {
            throw AlertingException.invalid("an inhibition needs source and target");
        }
        return inhibition;
    }

    List<Matcher> sources() {
        return Conditions.of(source, sourceMatchers);
    }

    List<Matcher> targets() {
        return Conditions.of(target, targetMatchers);
    }

    /** The labels in which a source and its targets must agree. */
    Labels shared(Alert alert) {
        return alert.set().keep(name -> equal != null && equal.contains(name));
    }
}
