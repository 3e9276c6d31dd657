package io.windlass.metrics.alerting.rules;

import java.util.Map;

/**
 * A rule: an expression whose samples are alerts, or are recorded under another name.
 *
 * @param alert the name of the alerts; empty for a recording rule
 * @param record the name of the recorded samples; empty for alerts
 * @param forMillis how long the expression has samples before an alert fires
 * @param keepMillis how long an alert fires on without them
 * @param namesakes the number of earlier rules in its group that have its name
 */
public record Rule(
        String alert,
        String record,
        String expr,
        long forMillis,
        long keepMillis,
        Map<String, String> labels,
        Map<String, String> annotations,
        int namesakes) {

    Rule withNamesakes(int count) {
        return new Rule(alert, record, expr, forMillis, keepMillis, labels, annotations, count);
    }

    public boolean recording() {
        return !record.isEmpty();
    }

    public String title() {
        return recording() ? record : alert;
    }
}
