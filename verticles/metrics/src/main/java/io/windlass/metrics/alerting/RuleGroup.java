package io.windlass.metrics.alerting;

import java.util.List;
import java.util.Map;

/**
 * Rules that are evaluated one after another.
 *
 * @param file the name under which a client has put them
 * @param intervalMillis between evaluations
 * @param offsetMillis how far in the past the rules query
 * @param limit the greatest number of alerts or samples of a rule, 0 for none
 * @param labels of all rules
 */
record RuleGroup(
        String file,
        String name,
        long intervalMillis,
        long offsetMillis,
        int limit,
        Map<String, String> labels,
        List<Rule> rules) {

    String key() {
        return file + "/" + name;
    }
}
