package io.windlass.metrics.alerting.notify;

import java.util.List;

/**
 * The destinations of notifications.
 *
 * @param alertmanager null for none
 */
public record Receiver(List<Integration> integrations, Alertmanager alertmanager) {

    /** An Alertmanager that groups and delivers the alerts itself. */
    public record Alertmanager(String url) {}
}
