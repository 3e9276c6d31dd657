package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Tries a rule on samples of the past, in one range query after the other. Used once. */
final class Backtest {

    private static final long STEP_MILLIS = 15_000;

    private static final long NANOS_MAX = 30_000_000_000L;
    private static final int FIRINGS_MAX = 1_000;
    private static final int ALERT_BYTES = 96;
    private static final Comparator<Firing> ORDER = Comparator.comparing(Firing::firedAt)
            .thenComparing(firing -> firing.labels().toString());

    /** A longer step has to fit into {@code for} this often, so that it skips no alert. */
    private static final int STEPS_OF_WAIT = 20;

    private final Engine engine;
    private final QueryRoom room;
    private final int tenant;
    private final Rule rule;
    private final Map<Labels, Active> active = new HashMap<>();
    private final Queue<Firing> firings = new PriorityQueue<>(ORDER.reversed());
    private final Set<String> warnings = new TreeSet<>();
    private long step;
    private int count;

    /** The first and the last evaluation that have found an alert. */
    private record Active(long first, long last) {}

    Backtest(Samples samples, int tenant, Rule rule, LongSupplier subqueryMillis) {
        this.engine = new Engine(samples.of(tenant)).withSubqueryStep(subqueryMillis);
        this.room = samples.queries();
        this.tenant = tenant;
        this.rule = rule;
    }

    /** An alert that would have fired; it ended if {@code resolvedAt} is not null. */
    record Firing(Map<String, String> labels, String activeAt, String firedAt, String resolvedAt) {}

    /** The firings between two times, the oldest first, and the distance of the evaluations. */
    Map<String, Object> run(long from, long to, BooleanSupplier isAbandoned) {
        long stepOfOneQuery = (to - from) / (Engine.MAX_POINTS - 1) + 1;
        step = Math.max(STEP_MILLIS, Math.min(stepOfOneQuery, rule.forMillis() / STEPS_OF_WAIT));
        long start = System.nanoTime();
        BooleanSupplier isLate = () -> System.nanoTime() - start > NANOS_MAX || isAbandoned.getAsBoolean();
        for (long first = from; first <= to; first += Engine.MAX_POINTS * step) {
            try (SampleBudget budget = room.ofRequest(tenant, isLate)) {
                evaluate(first, Math.min(to, first + (Engine.MAX_POINTS - 1) * step), to, budget);
            }
        }
        active.forEach((labels, alert) -> end(labels, alert, to));
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("step_seconds", step / 1000.0);
        result.put("count", count);
        result.put("firings", firings.stream().sorted(ORDER).toList());
        if (!warnings.isEmpty()) {
            result.put("warnings", warnings);
        }
        return result;
    }

    private void evaluate(long first, long last, long to, SampleBudget budget) {
        QueryResult result = budget.run(() -> {
            budget.checkTime();
            active.keySet().forEach(labels -> budget.takeBytes((long) ALERT_BYTES + labels.bytes()));
            return engine.range(rule.expr(), first, last, step, budget);
        });
        warnings.addAll(result.warnings());
        for (Series series : result.series()) {
            budget.checkTime();
            active.compute(series.labels(), (labels, before) -> follow(series, before, to));
        }
    }

    /** Ends the alerts of a series but the last, which the next query may continue; {@code before} may be null. */
    private Active follow(Series series, Active before, long to) {
        Active alert = before;
        for (long time : series.times()) {
            if (alert != null && time - alert.last > step + (fires(alert) ? rule.keepMillis() : 0)) {
                end(series.labels(), alert, to);
                alert = null;
            }
            alert = new Active(alert == null ? time : alert.first, time);
        }
        return alert;
    }

    private boolean fires(Active alert) {
        return alert.last - alert.first >= rule.forMillis();
    }

    private void end(Labels series, Active alert, long to) {
        if (!fires(alert)) {
            return;
        }
        Map<String, String> labels = series.withoutMetric().asMap();
        labels.putAll(rule.labels());
        labels.put("alertname", rule.alert());
        long firedAt = alert.first + (rule.forMillis() + step - 1) / step * step;
        long end = alert.last + step + rule.keepMillis();
        firings.add(new Firing(
                labels, Silence.time(alert.first), Silence.time(firedAt), end > to ? null : Silence.time(end)));
        if (++count > FIRINGS_MAX) {
            firings.remove();
        }
    }
}
