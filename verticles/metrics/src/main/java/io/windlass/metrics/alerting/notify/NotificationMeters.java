package io.windlass.metrics.alerting.notify;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.metrics.alerting.notify.Notification.Way;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts the attempts of this node by integration. Thread-safe. */
public final class NotificationMeters {
    /** The integration of posts to an Alertmanager. */
    public static final String ALERTMANAGER = "alertmanager";

    private record Counts(LongAdder attempts, LongAdder failed, LongAdder dropped) {}

    private final Map<String, Counts> all = new LinkedHashMap<>();

    public NotificationMeters() {
        for (Way way : List.of(Way.EMAIL, Way.WEBHOOK, Way.PHONE, Way.SLACK, Way.TELEGRAM, Way.PAGERDUTY, Way.EVENT)) {
            add(way.word());
        }
        add(ALERTMANAGER);
    }

    private void add(String integration) {
        all.put(integration, new Counts(new LongAdder(), new LongAdder(), new LongAdder()));
    }

    /** Counts an attempt; {@code isLast} if no other follows it. */
    public void count(String integration, boolean isDelivered, boolean isLast) {
        Counts counts = all.get(integration);
        counts.attempts().increment();
        counts.failed().add(isDelivered ? 0 : 1);
        counts.dropped().add(isLast && !isDelivered ? 1 : 0);
    }

    public void register(MeterRegistry registry) {
        all.forEach((integration, counts) -> {
            counter("windlass.notifications", "Attempts to send a notification", counts.attempts())
                    .tag("integration", integration)
                    .register(registry);
            counter("windlass.notifications.failed", "Attempts that have failed", counts.failed())
                    .tag("integration", integration)
                    .register(registry);
            counter("windlass.notifications.dropped", "Notifications that were given up", counts.dropped())
                    .tag("integration", integration)
                    .register(registry);
        });
    }

    private static FunctionCounter.Builder<LongAdder> counter(String name, String description, LongAdder count) {
        return FunctionCounter.builder(name, count, LongAdder::sum).description(description);
    }
}
