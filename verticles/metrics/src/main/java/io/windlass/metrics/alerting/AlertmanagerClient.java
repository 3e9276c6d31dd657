package io.windlass.metrics.alerting;

import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.GroupedAlert;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.config.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts a tenant's alerts to the Alertmanagers of its receivers as Prometheus does: after each
 * change, and every minute. Alertmanager drops repeats, so none of this state is on the log.
 */
final class AlertmanagerClient {
    private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerClient.class);
    private static final long RESEND_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 10_000;

    /** Alertmanager ends an alert that it has not received for this long. */
    private static final long VALID_MILLIS = 4 * RESEND_MILLIS;

    private static final int ALERTS_PER_POST = 256;

    private final int tenant;
    private final Outside outside;
    private final NotificationMeters meters;
    private final Map<String, Posted> posted = new ConcurrentHashMap<>();

    /**
     * The last post to a receiver; {@code isHeld} if it has asked for a pause, whatever changes.
     */
    private record Posted(String url, List<String> states, long dueMillis, boolean isHeld) {}

    AlertmanagerClient(int tenant, Outside outside, NotificationMeters meters) {
        this.meters = meters;
        this.tenant = tenant;
        this.outside = outside;
    }

    /** Posts the alerts that are due. */
    void run(AlertState board, String externalUrl, long now) {
        posted.keySet().retainAll(board.receivers.keySet());
        board.receivers.forEach((name, receiver) -> {
            if (receiver.alertmanager() != null) {
                List<SentAlert> alerts = routed(board, name, externalUrl, now);
                post(name, receiver.alertmanager().url(), alerts, now);
            }
        });
    }

    /** Alerts of other programs stay here: two nodes would keep each other's alive. */
    private static List<SentAlert> routed(AlertState board, String receiver, String externalUrl, long now) {
        List<SentAlert> all = SentAlert.all(board, externalUrl);
        Muting muting = new Muting(board, all, now);
        Predicate<RouteNode> isOpen = route -> route.receiver().equals(receiver)
                && route.schedule().mutedBy(now).isEmpty();
        return all.stream()
                .filter(alert -> alert.alert().isOfRule() && !muting.isMuted(alert))
                .filter(alert ->
                        RouteNode.taking(board.routes, alert.labels()).stream().anyMatch(isOpen))
                .toList();
    }

    private void post(String receiver, String url, List<SentAlert> alerts, long now) {
        List<String> states =
                alerts.stream().map(alert -> alert.key() + alert.firing()).toList();
        Posted last = posted.get(receiver);
        if (last != null
                && last.url().equals(url)
                && (last.isHeld() || last.states().equals(states))
                && now < last.dueMillis()) {
            return;
        }
        posted.put(receiver, new Posted(url, states, now + RESEND_MILLIS, false));
        for (int from = 0; from < alerts.size(); from += ALERTS_PER_POST) {
            int to = Math.min(alerts.size(), from + ALERTS_PER_POST);
            outside.send(
                    call(
                            tenant,
                            url,
                            alerts.subList(from, to).stream()
                                    .map(SentAlert::grouped)
                                    .toList(),
                            now),
                    result -> {
                        meters.count(NotificationMeters.ALERTMANAGER, result.isSuccess(), false);
                        if (!result.isSuccess()) {
                            LOG.warn("Alertmanager of {} fails: {}", receiver, result.words());
                            long asked = result.retryAfterSeconds() * 1_000;
                            posted.put(
                                    receiver, new Posted(url, states, now + Math.max(RETRY_MILLIS, asked), asked > 0));
                        }
                    });
        }
    }

    /** The request that posts {@code alerts} to the Alertmanager at {@code url}. */
    static HttpCall call(int tenant, String url, List<GroupedAlert> alerts, long now) {
        return HttpCall.post(
                tenant,
                url.replaceFirst("/*$", "/api/v2/alerts"),
                Json.write(alerts.stream().map(alert -> postable(alert, now)).toList()));
    }

    private static Map<String, Object> postable(GroupedAlert alert, long now) {
        return Map.of(
                "labels",
                alert.labels(),
                "annotations",
                alert.annotations(),
                "generatorURL",
                alert.generatorUrl(),
                "startsAt",
                Silence.time(alert.startsAt()),
                "endsAt",
                Silence.time(alert.firing() ? now + VALID_MILLIS : alert.endsAt()));
    }
}
