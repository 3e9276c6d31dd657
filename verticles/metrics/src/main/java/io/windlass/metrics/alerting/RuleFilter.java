package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import io.windlass.metrics.promql.syntax.Selectors;
import java.util.List;

/** The parameters by which {@code GET /api/v1/rules} selects groups and rules. */
final class RuleFilter {

    private final AlertRequest request;
    private final String type;
    private final List<List<Matcher>> selectors;

    /**
     * Reads the parameters.
     *
     * @throws QueryException if one is malformed
     */
    RuleFilter(AlertRequest request) {
        this.request = request;
        this.type = request.all("type").stream().findFirst().orElse("");
        this.selectors = Selectors.parseAll(request.all("match[]"), bytes -> {});
        if (!List.of("", "alert", "record").contains(type)) {
            throw QueryException.badData("invalid parameter \"type\": use alert or record");
        }
    }

    boolean passes(RuleGroup group) {
        return isListed("file[]", group.file()) && isListed("rule_group[]", group.name());
    }

    boolean passes(Rule rule) {
        Labels labels = Labels.of(rule.labels());
        return (type.isEmpty() || type.equals("record") == rule.recording())
                && isListed("rule_name[]", rule.title())
                && (selectors.isEmpty() || selectors.stream().anyMatch(one -> Matchers.match(one, labels)));
    }

    boolean showsAlerts() {
        return !request.flag("exclude_alerts", false);
    }

    private boolean isListed(String parameter, String value) {
        return request.all(parameter).isEmpty() || request.all(parameter).contains(value);
    }
}
