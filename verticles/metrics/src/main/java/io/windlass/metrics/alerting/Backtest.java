package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Tries a rule on samples of the past. */
final class Backtest {

    private static final long STEP_MILLIS = 15_000;

    private static final long NANOS_MAX = 30_000_000_000L;
    private static final int FIRINGS_MAX = 1_000;

    private final Engine engine;
    private final QueryRoom room;
    private final int tenant;
    private final Rule rule;

    Backtest(Samples samples, int tenant, Rule rule) {
        this.engine = new Engine(samples.of(tenant));
        this.room = samples.queries();
        this.tenant = tenant;
        this.rule = rule;
    }

    /** An alert that would have fired; it ended if {@code resolvedAt} is not null. */
    record Firing(Map<String, String> labels, String activeAt, String firedAt, String resolvedAt) {}

    /** The firings between two times, the oldest first, and the distance of the evaluations. */
    Map<String, Object> run(long from, long to, BooleanSupplier isAbandoned) {
        long step = Math.max(STEP_MILLIS, (to - from) / (Engine.MAX_POINTS - 1) + 1);
        long start = System.nanoTime();
        try (SampleBudget budget =
                room.ofRequest(tenant, () -> System.nanoTime() - start > NANOS_MAX || isAbandoned.getAsBoolean())) {
            return budget.run(() -> run(from, to, step, budget));
        }
    }

    private Map<String, Object> run(long from, long to, long step, SampleBudget budget) {
        List<Firing> firings = new ArrayList<>();
        int count = 0;
        for (Series series : engine.range(rule.expr(), from, to, step, budget).series()) {
            budget.checkTime();
            List<Firing> more = firings(series, to, step);
            count += more.size();
            firings.addAll(more);
            firings.sort(Comparator.comparing(Firing::firedAt));
            firings.subList(Math.min(FIRINGS_MAX, firings.size()), firings.size())
                    .clear();
        }
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("step_seconds", step / 1000.0);
        result.put("count", count);
        result.put("firings", firings);
        return result;
    }

    private List<Firing> firings(Series series, long to, long step) {
        Map<String, String> labels = series.labels().withoutMetric().asMap();
        labels.putAll(rule.labels());
        labels.put("alertname", rule.alert());
        List<Firing> firings = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < series.size(); i++) {
            boolean isLast = i + 1 == series.size();
            long gap = isLast ? Long.MAX_VALUE : series.time(i + 1) - series.time(i);
            boolean fires = series.time(i) - series.time(first) >= rule.forMillis();
            if (gap <= step + (fires ? rule.keepMillis() : 0)) {
                continue;
            }
            if (fires) {
                long end = series.time(i) + step + rule.keepMillis();
                long active = series.time(first);
                long steps = (rule.forMillis() + step - 1) / step;
                firings.add(new Firing(
                        labels,
                        Silence.time(active),
                        Silence.time(active + steps * step),
                        end > to ? null : Silence.time(end)));
            }
            first = i + 1;
        }
        return firings;
    }
}
