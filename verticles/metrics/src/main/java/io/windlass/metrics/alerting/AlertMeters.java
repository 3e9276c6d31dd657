package io.windlass.metrics.alerting;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Counts the work of alerting on this node, over all tenants. Thread-safe. */
public final class AlertMeters {
    final LongAdder evaluations = new LongAdder();
    final LongAdder failedEvaluations = new LongAdder();
    final LongAdder failedRounds = new LongAdder();
    final LongAdder refusedAlerts = new LongAdder();

    public void register(MeterRegistry registry) {
        counter(registry, "windlass.rule.evaluations", "Evaluations of rules", evaluations);
        counter(
                registry,
                "windlass.rule.evaluation.failures",
                "Evaluations of rules that failed, or left out a part of their result",
                failedEvaluations);
        counter(
                registry,
                "windlass.alerting.failures",
                "Rounds of alerting that failed, or found no room on the log for a notification",
                failedRounds);
        counter(registry, "windlass.alerts.refused", "Posted alerts that were refused", refusedAlerts);
    }

    private static void counter(MeterRegistry registry, String name, String text, LongAdder sum) {
        FunctionCounter.builder(name, sum, LongAdder::sum).description(text).register(registry);
    }
}
