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
        counter(registry, "rule.evaluations", "Evaluations of rules", evaluations);
        counter(
                registry,
                "rule.evaluation.failures",
                "Evaluations of rules that failed, or left out a part of their result",
                failedEvaluations);
        counter(
                registry,
                "alerting.failures",
                "Rounds of alerting that failed, or found no room on the log for a notification",
                failedRounds);
        counter(registry, "alerts.refused", "Posted alerts that were refused", refusedAlerts);
    }

    private static void counter(MeterRegistry registry, String name, String text, LongAdder sum) {
        FunctionCounter.builder("windlass." + name, sum, LongAdder::sum)
                .description(text)
                .register(registry);
    }
}
