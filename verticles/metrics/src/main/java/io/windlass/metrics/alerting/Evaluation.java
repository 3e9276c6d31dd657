package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.alerting.template.Template;
import io.windlass.metrics.alerting.template.TemplateScope;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Evaluates rules at one time: which alerts begin, fire and end. */
final class Evaluation {

    /** The time for which an alert that has ended is still shown and told. */
    static final long KEPT_MILLIS = 15 * 60_000;

    /** The memory of a result's series while it becomes a sample or an alert. */
    private static final int RESULT_BYTES = 256;

    private static final int SHORTENED_CHARS_MIN = 20;

    private static final String SAME_LABELS = "vector contains metrics with the same labelset after applying ";

    private final SampleSource source;
    private final SampleSink sink;
    private final AlertState board;
    private final long now;
    private final Supplier<SampleBudget> budgets;
    private final TakeOver takeOver;
    private final String externalUrl;

    /** The reasons why series of the current result were left out or changed. */
    private final List<String> faults = new ArrayList<>();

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
            Supplier<SampleBudget> budgets,
            TakeOver takeOver,
            String externalUrl) {
        this.source = source;
        this.takeOver = takeOver;
        this.externalUrl = externalUrl;
        this.sink = sink;
        this.board = board;
        this.now = now;
        this.budgets = budgets;
    }

    /**
     * Evaluates one rule.
     *
     * @throws QueryException if its expression has no result, and its alerts stay as they are; or
     *     if some series of the result are unfit, after the others have been taken
     */
    void run(RuleGroup group, Rule rule) {
        faults.clear();
        try (SampleBudget budget = budgets.get()) {
            run(group, rule, ask(source, rule.expr(), now - group.offsetMillis(), budget));
        }
        if (!faults.isEmpty()) {
            throw QueryException.execution(faults.get(0));
        }
    }

    private void run(RuleGroup group, Rule rule, List<Series> samples) {
        if (group.limit() > 0 && samples.size() > group.limit()) {
            throw QueryException.execution("exceeded limit of %d with %d %s"
                    .formatted(group.limit(), samples.size(), rule.recording() ? "series" : "alerts"));
        }
        if (rule.recording()) {
            record(group, rule, samples);
        } else {
            alert(group, rule, samples);
        }
    }

    private List<Series> ask(String query, long at) {
        try (SampleBudget budget = budgets.get()) {
            return ask(source, query, at, budget);
        }
    }

    private List<Series> ask(SampleSource from, String query, long at, SampleBudget budget) {
        QueryResult answer = budget.run(() -> {
            QueryResult result = new Engine(from).instant(query, at, budget);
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
        Set<Labels> ambiguous = new HashSet<>();
        for (Series series : samples) {
            if (series.histogram(0).isPresent()) {
                faults.add("a rule records numbers, not native histograms");
                continue;
            }
            Map<String, String> labels = series.labels().asMap();
            labels.put(Labels.METRIC, rule.record());
            labels.putAll(group.labels());
            labels.putAll(rule.labels());
            if (recorded.put(Labels.of(labels), series.value(0)) != null) {
                faults.add(SAME_LABELS + "rule labels");
                ambiguous.add(Labels.of(labels));
            }
        }
        recorded.keySet().removeAll(ambiguous);
        sink.add(now - group.offsetMillis(), recorded);
    }

    private void alert(RuleGroup group, Rule rule, List<Series> samples) {
        String source = source(group, rule);
        Map<String, Alert> found = new HashMap<>();
        checkRoom(samples.size(), AlertState.ENTRIES_MAX);
        for (Series series : samples) {
            Alert alert = shortened(begun(group, rule, series));
            if (!alert.isTooLong() && found.putIfAbsent(alert.key(), alert) != null) {
                faults.add(SAME_LABELS + "alert labels");
            }
        }
        long fresh = found.keySet().stream()
                .filter(key -> !board.alerts.containsKey(key))
                .count();
        checkRoom(fresh, board.alertRoom());
        List<Alert> missing = new ArrayList<>();
        board.alerts.forEach((key, alert) -> {
            if (alert.rule().equals(source) && alert.state() != State.RESOLVED && !found.containsKey(key)) {
                missing.add(alert);
            }
        });
        withoutGaps(group, rule, missing).forEach(alert -> missing(rule, alert));
        found.values().forEach(alert -> seen(rule, alert));
        show(source);
    }

    /** Halves the longest annotation of an alert until it fits, or only its labels are left. */
    private Alert shortened(Alert whole) {
        Alert alert = whole;
        while (alert.isTooLong() && !alert.annotations().isEmpty()) {
            Map<String, String> texts = new TreeMap<>(alert.annotations());
            String longest = Collections.max(
                    texts.keySet(), Comparator.comparing(name -> texts.get(name).length()));
            String text = texts.remove(longest);
            if (text.length() > SHORTENED_CHARS_MIN) {
                int end = text.offsetByCodePoints(0, text.codePointCount(0, text.length()) / 2);
                texts.put(longest, text.substring(0, end) + "...");
            }
            alert = alert.seen(alert.value(), texts);
        }
        if (whole.isTooLong()) {
            faults.add(Alert.TOO_LONG);
        }
        return alert;
    }

    /** Leaves out the alerts that may be missing only because a take-over left a gap in samples. */
    private List<Alert> withoutGaps(RuleGroup group, Rule rule, List<Alert> missing) {
        Predicate<Alert> isOlder = alert -> alert.activeAt() < takeOver.at();
        if (!takeOver.isRecent(now - group.offsetMillis()) || missing.stream().noneMatch(isOlder)) {
            return missing;
        }
        Set<String> names = new HashSet<>();
        missing.forEach(alert -> names.addAll(alert.labels().keySet()));
        names.removeAll(rule.labels().keySet());
        names.removeAll(group.labels().keySet());
        names.remove("alertname");
        WarmUp watched = new WarmUp(source, takeOver.at(), rule.expr(), names);
        try (SampleBudget budget = budgets.get()) {
            ask(watched, rule.expr(), now - group.offsetMillis(), budget);
        }
        return missing.stream()
                .filter(alert -> !isOlder.test(alert) || watched.hasSamplesOf(alert.set()))
                .toList();
    }

    private static void checkRoom(long alerts, int room) {
        if (alerts > room) {
            throw QueryException.execution("a tenant may have %d alerts, and the rule adds %d: aggregate its result"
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
        TemplateScope scope = new TemplateScope(
                series.labels().asMap(),
                series.value(0),
                now,
                query -> ask(query, now),
                board.externalLabels(),
                externalUrl);
        Map<String, String> labels = new TreeMap<>(own);
        group.labels().forEach((name, text) -> labels.put(name, Template.expand(text, scope)));
        rule.labels().forEach((name, text) -> labels.put(name, Template.expand(text, scope)));
        labels.put("alertname", rule.alert());
        labels.values().removeIf(String::isEmpty);
        Map<String, String> annotations = new TreeMap<>();
        rule.annotations().forEach((name, text) -> annotations.put(name, Template.expand(text, scope)));
        String value = Numbers.text(series.value(0));
        return new Alert(source(group, rule), labels, annotations, value, State.PENDING, now, 0, 0, 0, false, null);
    }

    /** Logs a change of state; updates an unchanged alert in memory only. */
    private void seen(Rule rule, Alert alert) {
        Alert before = board.alerts.get(alert.key());
        boolean goesOn = before != null && before.state() != State.RESOLVED;
        Alert current = goesOn ? before.seen(alert.value(), alert.annotations()) : alert;
        if (!current.firing() && now - current.activeAt() >= rule.forMillis()) {
            board.note(current.with(State.FIRING, now, 0, 0));
        } else if (before != null && !goesOn) {
            board.note(current.with(State.PENDING, before.firedAt(), 0, before.endsAt())
                    .announced(before.isAnnounced()));
        } else if (goesOn && before.missingSince() == 0) {
            board.alerts.put(current.key(), current);
        } else {
            board.note(current);
        }
    }

    private void missing(Rule rule, Alert alert) {
        if (alert.state() == State.PENDING) {
            board.withdraw(alert);
        } else if (alert.missingSince() == 0 && rule.keepMillis() > 0) {
            board.note(alert.with(State.FIRING, alert.firedAt(), now, 0));
        } else if (now - alert.missingSince() >= rule.keepMillis()) {
            board.note(alert.with(State.RESOLVED, alert.firedAt(), 0, now));
        }
    }
}
