package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleFile;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.limits.QueryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows rules and alerts as Prometheus does, and tries rules on the past. */
public final class RulesApi {

    private final AlertRounds rounds;

    public RulesApi(AlertRounds rounds) {
        this.rounds = rounds;
    }

    /** Answers {@code GET /api/v1/alerts}. */
    public AlertResponse alerts(AlertRequest query) {
        AlertState board = rounds.entries().state(query.tenant());
        return AlertResponse.success(Map.of(
                "alerts",
                board.alerts.values().stream()
                        .filter(alert -> !alert.rule().isEmpty())
                        .filter(alert -> alert.state() != State.RESOLVED)
                        .map(RulesApi::shown)
                        .toList()));
    }

    private static Map<String, Object> shown(Alert alert) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("labels", alert.labels());
        shown.put("annotations", alert.annotations());
        shown.put("state", alert.state().word());
        shown.put("activeAt", Silence.time(alert.activeAt()));
        shown.put("value", alert.value());
        return shown;
    }

    /** Answers {@code GET /api/v1/rules}. */
    public AlertResponse rules(AlertRequest query) {
        RuleFilter filter = new RuleFilter(query);
        AlertState board = rounds.entries().state(query.tenant());

        Map<String, List<Alert>> active = board.alerts.values().stream()
                .filter(alert -> alert.state() != State.RESOLVED)
                .collect(Collectors.groupingBy(Alert::rule));
        List<Map<String, Object>> groups = new ArrayList<>();
        for (RuleGroup group : board.rules.values()) {
            List<Map<String, Object>> rules = new ArrayList<>();
            double seconds = 0;
            for (Rule rule : group.rules()) {
                GroupRun.Health last = rounds.health(query.tenant(), group).get(rule);
                seconds += last == null ? 0 : last.seconds();
                if (filter.passes(group) && filter.passes(rule)) {
                    List<Alert> alerts = active.getOrDefault(Evaluation.source(group, rule), List.of());
                    rules.add(rule(rule, alerts, last, filter.showsAlerts()));
                }
            }
            if (!rules.isEmpty()) {
                groups.add(group(group, rules, seconds));
            }
        }
        return AlertResponse.success(Map.of("groups", groups));
    }

    private static Map<String, Object> group(RuleGroup group, List<Map<String, Object>> rules, double seconds) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("name", group.name());
        shown.put("file", group.file());
        shown.put("interval", group.intervalMillis() / 1000.0);
        shown.put("limit", group.limit());
        shown.put("rules", rules);
        shown.put("evaluationTime", seconds);
        shown.put("lastEvaluation", rules.get(0).get("lastEvaluation"));
        return shown;
    }

    private static Map<String, Object> rule(Rule rule, List<Alert> alerts, GroupRun.Health last, boolean showsAlerts) {
        Map<String, Object> shown = new LinkedHashMap<>();
        if (!rule.recording()) {
            boolean firing = alerts.stream().anyMatch(Alert::firing);
            shown.put("state", firing ? "firing" : alerts.isEmpty() ? "inactive" : "pending");
            shown.put("duration", rule.forMillis() / 1000.0);
            shown.put("keepFiringFor", rule.keepMillis() / 1000.0);
            shown.put("annotations", rule.annotations());
            shown.put(
                    "alerts", showsAlerts ? alerts.stream().map(RulesApi::shown).toList() : List.of());
        }
        shown.put("name", rule.title());
        shown.put("query", rule.expr());
        shown.put("labels", rule.labels());
        boolean failed = last != null && !last.error().isEmpty();
        shown.put("health", last == null ? "unknown" : failed ? "err" : "ok");
        if (failed) {
            shown.put("lastError", last.error());
        } else if (last != null && !last.warning().isEmpty()) {
            shown.put("lastError", last.warning());
        }
        shown.put("evaluationTime", last == null ? 0 : last.seconds());
        shown.put("lastEvaluation", last == null ? "0001-01-01T00:00:00Z" : Silence.time(last.atMillis()));
        shown.put("type", rule.recording() ? "recording" : "alerting");
        return shown;
    }

    /** Tells when a rule would have fired. */
    public AlertResponse backtest(AlertRequest query) {
        JsonNode wish = Json.tree(query.body());
        Json.checkMembers(wish, List.of("rule", "from", "to"));
        Rule rule = RuleFile.rule("rule", wish.path("rule"));
        if (rule.recording()) {
            throw AlertingException.invalid("rule: only rules with 'alert' fire");
        }
        long from = time(wish, "from");
        long to = Math.min(time(wish, "to"), rounds.samples().nowMillis());
        if (from > to) {
            throw AlertingException.invalid("from must be a time in the past, and before to");
        }
        try {
            ScrapeNotes notes = new ScrapeNotes(rounds.entries());
            Backtest test =
                    new Backtest(rounds.samples(), query.tenant(), rule, () -> notes.subqueryMillis(query.tenant()));
            return AlertResponse.ok(test.run(from, to, query.isAbandoned()));
        } catch (QueryException trouble) {
            throw trouble.kind() == QueryException.Kind.UNAVAILABLE
                    ? AlertingException.unavailable(trouble.getMessage())
                    : AlertingException.invalid(trouble.getMessage());
        }
    }

    private static long time(JsonNode wish, String member) {
        JsonNode time = wish.path(member);
        return time.isNumber() ? Math.round(time.asDouble() * 1000) : Silence.millis(time.asText());
    }
}
