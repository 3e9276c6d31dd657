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
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Evaluates a rule at one time: which alerts begin, fire and end. */
final class Evaluation {

    /** The time for which an alert that has ended is still shown and told. */
    static final long KEPT_MILLIS = 15 * 60_000;

    /** The memory of a result's series while it becomes a sample or an alert. */
    private static final int RESULT_BYTES = 256;

    private static final int SHORTENED_CHARS_MIN = 20;

    private static final String SAME_LABELS = "vector contains metrics with the same labelset after applying ";

    /** The alerts that are expanded before the pool has admitted them. */
    private static final int BATCH = 1_000;

    private final GroupRun run;
    private final RuleGroup group;
    private final Rule rule;
    private final String source;
    private final TenantRules.Ports ports;
    private final EvaluationGap gap;
    private final SampleSource samples;
    private final Supplier<SampleBudget> budgets;
    private final long now;
    private final long queriedAt;

    /** The pending and firing alerts of the rule, by their labels. */
    private final Map<Labels, Alert> active = new HashMap<>();

    private Map<String, String> externalLabels = Map.of();
    private Optional<String> refusal = Optional.empty();
    private String fault = "";
    private boolean isByStore;

    /** A result over stale samples may fire alerts, but neither confirms nor ends any. */
    private boolean isStale;

    /**
     * An evaluation.
     *
     * @param budgets makes the budget of each query
     */
    Evaluation(GroupRun run, Rule rule, long now, Supplier<SampleBudget> budgets) {
        this.run = run;
        this.group = run.group;
        this.rule = rule;
        this.source = source(group, rule);
        this.ports = run.owner.ports;
        this.gap = run.owner.gap;
        this.samples = run.chains.over(ports.samples().of(ports.tenant()));
        this.budgets = budgets;
        this.now = now;
        this.queriedAt = now - group.offsetMillis();
    }

    /** The place of a rule. Rules of a group may share a name, often one for each severity. */
    static String source(RuleGroup group, Rule rule) {
        int namesakes = rule.namesakes();
        return group.key() + "/" + rule.title() + (namesakes == 0 ? "" : "#" + namesakes);
    }

    /**
     * Evaluates the rule.
     *
     * @return why series of the result were left out or changed; empty if none was
     * @throws QueryException if its expression has no result; its alerts stay as they are
     */
    String run() {
        try (SampleBudget budget = budgets.get()) {
            run.owner.measureGap(now, budget);
            isStale = run.owner.isStale(samples, now, budget);
            List<Series> result = ask(rule.expr(), budget);
            if (group.limit() > 0 && result.size() > group.limit()) {
                throw QueryException.execution("exceeded limit of %d with %d %s"
                        .formatted(group.limit(), result.size(), rule.recording() ? "series" : "alerts"));
            }
            Map<Labels, Series> written = rule.recording() ? record(result) : alert(result, budget);
            if (run.isCurrent()) {
                run.write(rule, queriedAt, written);
            }
        }
        confirm();
        return isStale ? "the store lacks a minute of new samples" : refusal.orElse(fault);
    }

    /** Why the result may differ from that of Prometheus; empty if it does not. */
    String warning() {
        return isByStore ? QueryResult.BY_STORE : "";
    }

    private void confirm() {
        if (!isStale) {
            run.confirm(rule, now);
        }
    }

    private List<Series> ask(String query) {
        try (SampleBudget budget = budgets.get()) {
            return ask(query, budget);
        }
    }

    private List<Series> ask(String query, SampleBudget budget) {
        QueryResult answer = budget.run(() -> {
            QueryResult result =
                    new Engine(samples).withSubqueryStep(group::subqueryMillis).instant(query, queriedAt, budget);
            budget.takeBytes((long) RESULT_BYTES * result.series().size());
            return result;
        });
        if (answer.type() != QueryResult.Type.VECTOR && answer.type() != QueryResult.Type.SCALAR) {
            throw QueryException.badData("rule result is not a vector or scalar");
        }
        isByStore |= answer.warnings().contains(QueryResult.BY_STORE);
        return answer.series();
    }

    /** Whether a gap may be the reason for which alerts are missing. A failure to tell must not stop the rule. */
    private boolean awaitsSamples() {
        try (SampleBudget budget = budgets.get()) {
            return budget.run(() ->
                    gap.affects(() -> new RuleInputs(rule, run.owner.recordingRules()), samples, queriedAt, budget));
        } catch (QueryException trouble) {
            return gap.isRecent(queriedAt);
        }
    }

    /** A pending alert that stayed for longer would fire at its next match, without its {@code for}. */
    private boolean isKept(Alert alert) {
        return alert != null && (alert.firing() || gap.isFresh(queriedAt));
    }

    private Map<Labels, Series> record(List<Series> result) {
        Map<Labels, Series> recorded = named(result);
        if (recorded.size() < result.size()) {
            fault = SAME_LABELS + "rule labels";
        }

        return recorded;
    }

    /** The series under the labels that the rule records, without those that would share them. */
    private Map<Labels, Series> named(List<Series> result) {
        Map<Labels, Series> named = new HashMap<>();
        Set<Labels> ambiguous = new HashSet<>();
        for (Series series : result) {
            Labels labels = group.recordedAs(rule, series.labels());
            if (named.put(labels, series) != null) {
                ambiguous.add(labels);
            }
        }
        named.keySet().removeAll(ambiguous);
        return named;
    }

    /** Changes the alerts, and returns their samples. Queries and templates run while the state is not locked. */
    private Map<Labels, Series> alert(List<Series> result, SampleBudget budget) {
        ports.state().accept(this::read);
        Map<Labels, Series> present = labelled(result, budget);
        if (present.size() < result.size()) {
            fault = SAME_LABELS + "alert labels";
        }
        boolean keepsAll = !present.keySet().containsAll(active.keySet()) && awaitsSamples();
        Map<Labels, Long> starts = present.isEmpty() || run.hasRun(rule)
                ? Map.of()
                : EvaluationGap.imported(samples, rule.alert(), now, budget);
        Iterator<Map.Entry<Labels, Series>> rest = present.entrySet().iterator();
        List<Alert> first = nextBatch(rest, starts);
        change(board -> {
            endMissing(board, labels -> present.containsKey(labels) || (keepsAll && isKept(active.get(labels))));
            admit(board, first);
        });
        while (rest.hasNext()) {
            List<Alert> next = nextBatch(rest, starts);
            change(board -> admit(board, next));
        }
        change(this::read);
        // The alerts hold even if a full store refuses their samples.
        confirm();
        return shown();
    }

    /** Runs {@code work} on the state, unless the group has been replaced. */
    private void change(Consumer<AlertState> work) {
        ports.state().accept(board -> {
            if (run.isCurrent() && group.equals(board.rules.get(group.key()))) {
                work.accept(board);
            }
        });
    }

    private void endMissing(AlertState board, Predicate<Labels> goesOn) {
        if (!run.hasResult(rule)) {
            adopt(board, goesOn);
        }
        read(board);
        if (active.keySet().stream().allMatch(goesOn)
                || !run.owner.awaited(board, source, GroupRun::hasRun).contains(rule.alert())) {
            run.written.computeIfAbsent(rule, first -> shown().keySet());
            active.values().stream().filter(alert -> !goesOn.test(alert.set())).forEach(alert -> missing(board, alert));
        }
    }

    private void read(AlertState board) {
        externalLabels = board.externalLabels();
        active.clear();
        for (Alert alert : board.alerts.values()) {
            if (alert.rule().equals(source) && alert.state() != State.RESOLVED) {
                active.put(alert.set(), alert);
            }
        }
    }

    /** An alert is its labels: a new or moved rule takes over those that it yields, with their state. */
    private void adopt(AlertState board, Predicate<Labels> isYielded) {
        for (Alert alert : List.copyOf(board.alerts.values())) {
            if (alert.isOfRule()
                    && alert.state() != State.RESOLVED
                    && rule.alert().equals(alert.labels().get("alertname"))
                    && isYielded.test(alert.set())
                    && active.putIfAbsent(alert.set(), alert) == null) {
                board.note(alert.of(source, alert.activeAt()));
                board.forget(alert);
            }
        }
    }

    /** Notes the alerts that fit. An active one at worst keeps its old annotations. */
    private void admit(AlertState board, List<Alert> found) {
        for (Alert alert : found) {
            Labels labels = alert.set();
            Optional<String> why = board.admit(alert, ports.memory());
            if (why.isEmpty() || active.containsKey(labels)) {

                seen(board, why.isEmpty() ? alert : active.get(labels));
            }
            refusal = refusal.or(() -> why);
        }
    }

    /** The alerts as samples, by which dashboards find them. */
    private Map<Labels, Series> shown() {
        Map<Labels, Series> shown = new HashMap<>();
        active.forEach((labels, alert) -> shown.put(
                labels.with(Labels.METRIC, "ALERTS")
                        .with("alertstate", alert.state().word()),
                Series.of(labels, now, 1)));
        return shown;
    }

    private Map<Labels, Series> labelled(List<Series> result, SampleBudget budget) {
        Map<Labels, Series> labelled = new LinkedHashMap<>();
        for (Series series : result) {
            Map<String, String> labels = series.labels().withoutMetric().asMap();
            labels.putAll(expanded(group.labels(), series));
            labels.putAll(expanded(rule.labels(), series));
            labels.put("alertname", rule.alert());
            labels.values().removeIf(String::isEmpty);
            Labels set = Labels.of(labels);
            budget.takeBytes(set.bytes());
            labelled.putIfAbsent(set, series);
        }
        return labelled;
    }

    private Map<String, String> expanded(Map<String, String> templates, Series series) {
        TemplateScope scope = new TemplateScope(
                series.labels().asMap(), series.value(0), now, this::ask, externalLabels, ports.externalUrl());
        Map<String, String> texts = new TreeMap<>();
        templates.forEach((name, text) -> texts.put(name, Template.expand(text, scope)));
        return texts;
    }

    /** The next series of the result as pending alerts; after a refusal, only those that are active. */
    private List<Alert> nextBatch(Iterator<Map.Entry<Labels, Series>> rest, Map<Labels, Long> starts) {
        List<Alert> found = new ArrayList<>();
        while (rest.hasNext() && found.size() < BATCH) {
            Map.Entry<Labels, Series> next = rest.next();
            Labels labels = next.getKey();
            if (refusal.isEmpty() || active.containsKey(labels)) {
                Series series = next.getValue();
                Alert alert = shortened(new Alert(
                        source,
                        new TreeMap<>(labels.asMap()),
                        expanded(rule.annotations(), series),
                        Numbers.text(series.value(0)),
                        State.PENDING,
                        starts.getOrDefault(labels, now),
                        0,
                        0,
                        0,
                        false,
                        null));
                if (!alert.isTooLong()) {
                    found.add(alert);
                }
            }
        }
        return found;
    }

    /** Halves the longest annotation of an alert until it fits, or only its labels are left. */
    private Alert shortened(Alert whole) {
        Alert alert = whole;
        while (alert.isTooLong() && !alert.annotations().isEmpty()) {
            Map<String, String> texts = new TreeMap<>(alert.annotations());
            String longest = Collections.max(
                    texts.keySet(),
                    Comparator.comparingInt(name -> texts.get(name).length()));
            String text = texts.remove(longest);
            if (text.length() > SHORTENED_CHARS_MIN) {
                int end = text.offsetByCodePoints(0, text.codePointCount(0, text.length()) / 2);
                texts.put(longest, text.substring(0, end) + "...");
            }
            alert = alert.seen(alert.value(), texts);
        }
        if (whole.isTooLong()) {
            fault = Alert.TOO_LONG;
        }
        return alert;
    }

    /** Logs a change of state; updates an unchanged alert in memory only. */
    private void seen(AlertState board, Alert alert) {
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

    private void missing(AlertState board, Alert alert) {
        if (alert.state() == State.PENDING) {
            board.withdraw(alert);
        } else if (alert.missingSince() == 0 && rule.keepMillis() > 0) {
            board.note(alert.with(State.FIRING, alert.firedAt(), now, 0));
        } else if (!isStale && now - alert.missingSince() >= rule.keepMillis()) {
            board.note(alert.with(State.RESOLVED, alert.firedAt(), 0, now));
        }
    }
}
