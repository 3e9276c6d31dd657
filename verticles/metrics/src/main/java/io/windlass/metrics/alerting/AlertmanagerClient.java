package io.windlass.metrics.alerting;

import io.windlass.kernel.effect.HttpCall;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.GroupedAlert;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.config.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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
    private final Pager pager;
    private final NotificationMeters meters;
    private final Map<String, Posted> posted = new ConcurrentHashMap<>();
    private long ranAt;

    /**
     * The posts to a receiver.
     *
     * @param dueMillis the next post of each {@link AlertmanagerClient#state}
     * @param known the {@link AlertmanagerClient#firing}s that it has got
     * @param heldUntil the end of a pause that the receiver has asked for
     * @param turn selects the node that posts
     */
    private record Posted(String url, Map<String, Long> dueMillis, Set<String> known, long heldUntil, int turn) {}

    AlertmanagerClient(int tenant, Pager pager, NotificationMeters meters) {
        this.meters = meters;
        this.tenant = tenant;
        this.pager = pager;
    }

    /** Posts the alerts that are due. */
    void run(AlertState board, String externalUrl, long now) {
        posted.keySet().retainAll(board.receivers.keySet());
        board.receivers.forEach((name, receiver) -> {
            if (receiver.alertmanager() != null) {
                String url = receiver.alertmanager().url();
                Posted last = posted.compute(
                        name,
                        (same, old) -> old != null && old.url().equals(url)
                                ? old
                                : new Posted(url, new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet(), 0, 0));
                post(name, receiver, last, routed(board, name, last.known(), externalUrl, now), now);
            }
        });
        ranAt = now;
    }

    /** A muted alert stays if the Alertmanager knows it, which would otherwise resolve it. */
    private List<SentAlert> routed(AlertState board, String receiver, Set<String> known, String externalUrl, long now) {
        List<SentAlert> all = SentAlert.all(board, externalUrl);
        known.retainAll(all.stream().map(AlertmanagerClient::firing).collect(Collectors.toSet()));
        Muting muting = new Muting(board, all, now);
        if (now - ranAt > Duty.PATIENCE_MILLIS) {
            // An earlier leader has posted the alerts that fired before their silences.
            all.stream().filter(muting::isSilencedLater).forEach(alert -> known.add(firing(alert)));
        }
        return all.stream()
                .filter(alert -> !alert.firing()
                        || (alert.alert().isOfRule()
                                ? alert.isConfirmed()
                                : alert.alert().endsAt() > now))
                .filter(alert -> RouteNode.taking(board.routes, alert.labels()).stream()
                        .filter(route -> route.receiver().equals(receiver))
                        .anyMatch(route -> known.contains(firing(alert))
                                || (route.schedule().mutedBy(now).isEmpty() && !muting.isMuted(alert))))
                .toList();
    }

    private static String firing(SentAlert alert) {
        return alert.key() + alert.alert().firedAt();
    }

    private static String state(SentAlert alert) {
        return alert.key() + alert.firing() + alert.alert().endsAt();
    }

    private void post(String name, Receiver receiver, Posted last, List<SentAlert> alerts, long now) {
        Map<String, Long> times = last.dueMillis();
        times.keySet().retainAll(alerts.stream().map(AlertmanagerClient::state).collect(Collectors.toSet()));
        List<SentAlert> due = alerts.stream()
                .filter(alert -> now >= Math.max(last.heldUntil(), times.getOrDefault(state(alert), 0L)))
                .toList();
        for (int from = 0; from < due.size(); from += ALERTS_PER_POST) {
            List<SentAlert> some = due.subList(from, Math.min(due.size(), from + ALERTS_PER_POST));
            some.forEach(alert -> times.put(state(alert), now + RESEND_MILLIS));
            AlertGroup group = new AlertGroup(
                    name,
                    "",
                    "",
                    Map.of(),
                    some.stream().map(SentAlert::grouped).toList(),
                    "",
                    "",
                    now);
            pager.send(receiver, new Pager.Page(tenant, "", group, Pager.Recipients.ALL), last.turn(), sent -> {
                meters.count(NotificationMeters.ALERTMANAGER, sent.isDelivered(), false);
                if (sent.isDelivered()) {
                    some.forEach(alert -> last.known().add(firing(alert)));
                } else {
                    LOG.warn("Alertmanager of {} fails: {}", name, sent.words());
                    some.forEach(alert -> times.replace(state(alert), now + RETRY_MILLIS));
                    long heldUntil = now + sent.retryAfterSeconds() * 1_000;
                    posted.put(name, new Posted(last.url(), times, last.known(), heldUntil, last.turn() + 1));
                }
            });
        }
    }

    /** The request that posts a group to the Alertmanager at {@code url}. */
    static HttpCall call(int tenant, String url, AlertGroup group) {
        return HttpCall.post(
                tenant,
                url.replaceFirst("/*$", "/api/v2/alerts"),
                Json.write(group.alerts().stream()
                        .map(alert -> postable(alert, group.now()))
                        .toList()));
    }

    /** A posted alert never outlasts its sender's end, so that two nodes cannot keep each other's alive. */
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
                Silence.time(
                        alert.firing() && alert.endsAt() <= now
                                ? now + VALID_MILLIS
                                : Math.min(alert.endsAt(), now + VALID_MILLIS)));
    }
}
