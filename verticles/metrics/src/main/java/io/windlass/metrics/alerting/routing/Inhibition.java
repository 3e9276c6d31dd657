package io.windlass.metrics.alerting.routing;

import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import java.util.List;
import java.util.Map;

/**
 * A rule that one alert keeps others quiet: a rack without power those of its servers.
 *
 * @param source labels of the alert that does so
 * @param target labels of those that are kept quiet
 * @param equal labels that both have to share; null for none
 */
public record Inhibition(
        Map<String, String> source,
        List<String> sourceMatchers,
        Map<String, String> target,
        List<String> targetMatchers,
        List<String> equal) {

    public Inhibition {
        sourceMatchers = sourceMatchers == null ? null : Conditions.inPromql(sourceMatchers);
        targetMatchers = targetMatchers == null ? null : Conditions.inPromql(targetMatchers);
    }

    public static Inhibition parse(String text) {
        Inhibition inhibition = Json.read(text, Inhibition.class);
        InhibitRule rule = inhibition.rule();
        if (rule.sources().isEmpty() || rule.targets().isEmpty()) {
            throw AlertingException.invalid("an inhibition needs source and target");
        }
        return inhibition;
    }

    public InhibitRule rule() {
        return new InhibitRule(
                Conditions.of(source, sourceMatchers),
                Conditions.of(target, targetMatchers),
                equal == null ? List.of() : equal);
    }
}
