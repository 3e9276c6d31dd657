package io.windlass.metrics.alerting.rules;

import io.windlass.metrics.config.Globals;
import io.windlass.metrics.promql.series.Labels;
import java.util.List;
import java.util.Map;

/**
 * Rules that are evaluated one after another.
 *
 * @param file the name under which a client has put them
 * @param intervalMillis between evaluations; 0 if the group names none, until it is {@link #timed}
 * @param offsetMillis how far in the past the rules query; likewise -1
 * @param subqueryMillis the step of a subquery that names none; likewise 0
 * @param limit the greatest number of alerts or samples of a rule, 0 for none
 * @param labels of all rules
 */
public record RuleGroup(
        String file,
        String name,
        long intervalMillis,
        long offsetMillis,
        long subqueryMillis,
        int limit,
        Map<String, String> labels,
        List<Rule> rules) {

    private static final long INTERVAL_MILLIS = 15_000;

    /** The group with the interval and the offset at which it is evaluated. */
    public RuleGroup timed(Globals globals) {
        long usual = globals.evaluationIntervalMillis().orElse(INTERVAL_MILLIS);
        long interval = Math.max(1_000, intervalMillis == 0 ? usual : intervalMillis);
        long offset = offsetMillis < 0 ? globals.queryOffsetMillis() : offsetMillis;
        return new RuleGroup(file, name, interval, offset, globals.subqueryMillis(), limit, labels, rules);
    }

    public String key() {
        return file + "/" + name;
    }

    /** The labels under which {@code rule} records a series of its result. */
    public Labels recordedAs(Rule rule, Labels ofResult) {
        Map<String, String> all = ofResult.asMap();
        all.put(Labels.METRIC, rule.record());
        all.putAll(labels);
        all.putAll(rule.labels());
        return Labels.of(all);
    }
}
