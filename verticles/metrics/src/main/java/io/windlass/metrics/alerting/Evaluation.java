package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.template.Template;
import io.windlass.metrics.alerting.template.TemplateScope;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Numbers;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.Series;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Evaluates rules at one time: which alerts begin, fire and end. */
final class Evaluation {

    /** The time for which an alert that has ended is still shown and told. */
    static final long KEPT_MILLIS = 15 * 60_000;

    /** The memory of a result's series while it becomes a sample or an alert. */
    private static final int RESULT_BYTES = 256;

    private static final String SAME_LABELS =
            "vector contains metrics with the same labelset after applying ";

    private final Engine engine;
    private final SampleSink sink;
    private final AlertState board;
    private final long now;
    private final Supplier<SampleBudget> budgets;

    /**
     * An evaluation.
     *
     * @param budgets makes the budget of each query
     */
    Evaluation(
            SampleSource source,
            SampleSink sink,
            AlertState board,
            long now,
            Supplier<SampleBudget> budgets) {
        this.engine = new Engine(source);
        this.sink = sink;
        this.board = board;
        this.now = now;
        this.budgets = budgets;
    }

    /**
     * Evaluates one rule.
     *
     * @throws QueryException if its expression has no result; its alerts stay as they are
     */
    void run(RuleGroup group, Rule rule) {
        try (SampleBudget budget = budgets.get()) {
            run(group, rule, ask(rule.expr(), now - group.offsetMillis(), budget));
        }
    }

    private void run(RuleGroup group, Rule rule, List<Series> samples) {
        if (group.limit() > 0 && samples.size() > group.limit()) {
            throw QueryException.execution(
                    "exceeded limit of %d with %d %s"
                            .formatted(
                                    group.limit(),
                                    samples.size(),
                                    rule.recording() ? "series" : "alerts"));
        }
        if (rule.recording()) {
            record(group, rule, samples);
        } else {
            alert(group, rule, samples);
        }
    }

    private List<Series> ask(String query, long at) {
        try (SampleBudget budget = budgets.get()) {
            return ask(query, at, budget);
        }
    }

    private List<Series> ask(String query, long at, SampleBudget budget) {
        QueryResult answer =
                budget.run(
                        () -> {
                            QueryResult result = engine.instant(query, at, budget);
                            budget.takeBytes((long) RESULT_BYTES * result.series().size());
                            return result;
                        });
        if (answer.type() != QueryResult.Type.VECTOR && answer.type() != QueryResult.Type.SCALAR) {
            throw QueryException.badData("rule result is not a vector or scalar");
        }
        return answer.series();
    }

    private void record(RuleGroup group, Rule rule, List<Series> samples) {
        Map<Labels, Double> recorded = new HashMap<>();
        for (Series series : samples) {
            if (series.histogram(0).isPresent()) {
                throw QueryException.execution("a rule records numbers, not native histograms");
            }
            Map<String, String> labels = series.labels().asMap();
            labels.put(Labels.METRIC, rule.record());
            labels.putAll(group.labels());
            labels.putAll(rule.labels());
            if (recorded.put(Labels.of(labels), series.value(0)) != null) {
                throw QueryException.execution(SAME_LABELS + "rule labels");
            }
        }
        sink.add(now - group.offsetMillis(), recorded);
    }

    private void alert(RuleGroup group, Rule rule, List<Series> samples) {
        String source = source(group, rule);
        Map<String, Alert> found = new HashMap<>();
        checkRoom(samples.size(), AlertState.ENTRIES_MAX);
        for (Series series : samples) {
            Alert alert = begun(group, rule, series);
            if (alert.isTooLong()) {
                throw QueryException.execution(Alert.TOO_LONG);
            }
            if (found.put(alert.key(), alert) != null) {
                throw QueryException.execution(SAME_LABELS + "alert labels");
            }
        }
        long fresh = found.keySet().stream().filter(key -> !board.alerts.containsKey(key)).count();
        checkRoom(fresh, board.alertRoom());
        for (Alert alert : List.copyOf(board.alerts.values())) {
            if (alert.rule().equals(source) && !found.containsKey(alert.key())) {
                missing(rule, alert);
            }
        }
        found.values().forEach(alert -> seen(rule, alert));
        show(source);
    }

    private static void checkRoom(long alerts, int room) {
        if (alerts > room) {
            throw QueryException.execution(
                    "a tenant may have %d alerts, and the rule adds %d: aggregate its result"
                            .formatted(AlertState.ENTRIES_MAX, alerts));
        }
    }

    /** Writes the alerts of a rule as samples, by which dashboards find them. */
    private void show(String source) {
        Map<Labels, Double> samples = new HashMap<>();
        for (Alert alert : board.alerts.values()) {
            if (alert.rule().equals(source) && alert.state() != State.RESOLVED) {
                Labels labels = alert.set().with(Labels.METRIC, "ALERTS");
                samples.put(labels.with("alertstate", alert.state().word()), 1.0);
            }
        }
        sink.add(now, samples);
    }

    /** Identifies a rule. Rules of a group may share a name, often one for each severity. */
    static String source(RuleGroup group, Rule rule) {
        int namesakes = rule.namesakes();
        return group.key() + "/" + rule.title() + (namesakes == 0 ? "" : "#" + namesakes);
    }

    private Alert begun(RuleGroup group, Rule rule, Series series) {
        Map<String, String> own = series.labels().withoutMetric().asMap();
        TemplateScope scope =
                new TemplateScope(
                        series.labels().asMap(), series.value(0), now, query -> ask(query, now));
        Map<String, String> labels = new TreeMap<>(own);
        group.labels().forEach((name, text) -> labels.put(name, Template.expand(text, scope)));
        rule.labels().forEach((name, text) -> labels.put(name, Template.expand(text, scope)));
        labels.put("alertname", rule.alert());
        labels.values().removeIf(String::isEmpty);
        Map<String, String> annotations = new TreeMap<>();
        rule.annotations()
                .forEach((name, text) -> annotations.put(name, Template.expand(text, scope)));
        String value = Numbers.text(series.value(0));
        return new Alert(
                source(group, rule),
                labels,
                annotations,
                value,
                State.PENDING,
                now,
                0,
                0,
                0,
                false);
    }

    /** Logs a change of state; updates an unchanged alert in memory only. */
    private void seen(Rule rule, Alert alert) {
        Alert before = board.alerts.get(alert.key());
        boolean goesOn = before != null && before.state() != State.RESOLVED;
        Alert current = goesOn ? before.seen(alert.value(), alert.annotations()) : alert;
        if (!current.firing() && now - current.activeAt() >= rule.forMillis()) {
            board.note(current.with(State.FIRING, now, 0, 0));
        } else if (goesOn && before.missingSince() == 0) {
            board.alerts.put(current.key(), current);
        } else {
            board.note(current);
        }
    }

    private void missing(Rule rule, Alert alert) {
        if (alert.state() == State.PENDING) {
            board.forget(alert);
        } else if (alert.state() == State.RESOLVED) {
            if (now - alert.endsAt() > KEPT_MILLIS) {
                board.forget(alert);
            }
        } else if (alert.missingSince() == 0 && rule.keepMillis() > 0) {
            board.note(alert.with(State.FIRING, alert.firedAt(), now, 0));
        } else if (now - alert.missingSince() >= rule.keepMillis()) {
            board.note(alert.with(State.RESOLVED, alert.firedAt(), 0, now));
        }
    }
}
