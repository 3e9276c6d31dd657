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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts a tenant's alerts to the Alertmanagers of its receivers as Prometheus does: after each
 * change, and every minute. Alertmanager drops repeats, so the log has only the alerts that it takes for firing.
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

    /**
     * The posts to a receiver.
     *
     * @param dueMillis the next post of each {@link AlertmanagerClient#state}
     * @param news by their keys, whether the alerts fire that it has got since the last round
     * @param heldUntil the end of a pause that the receiver has asked for
     * @param turn selects the node that posts
     */
    private record Posted(
            String url, Map<String, Long> dueMillis, Map<String, Boolean> news, long heldUntil, int turn) {}

    AlertmanagerClient(int tenant, Pager pager, NotificationMeters meters) {
        this.meters = meters;
        this.tenant = tenant;
        this.pager = pager;
    }

    /** Posts the alerts that are due. */
    void run(AlertState board, NotificationLog log, String externalUrl, long now) {
        posted.keySet().retainAll(board.receivers.keySet());
        board.receivers.forEach((name, receiver) -> {
            if (receiver.alertmanager() != null) {
                String url = receiver.alertmanager().url();
                Posted last = posted.compute(
                        name,
                        (same, old) -> old != null && old.url().equals(url)
                                ? old
                                : new Posted(url, new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), 0, 0));
                List<SentAlert> all = SentAlert.all(board, externalUrl);
                post(name, receiver, last, routed(board, name, all, known(log, name, last, all, now), now), now);
            }
        });
    }

    /** Brings the receipt of a receiver up to date, in a group of no route. Returns its keys. */
    private static Set<String> known(NotificationLog log, String receiver, Posted last, List<SentAlert> all, long now) {
        String key = NotifiedGroup.key(receiver + " " + last.url(), Map.of());
        Set<String> before = Stream.ofNullable(log.groups.get(key))
                .flatMap(NotifiedGroup::firing)
                .collect(Collectors.toSet());
        Map<String, Boolean> news = Map.copyOf(last.news());
        news.forEach(last.news()::remove);
        Set<String> known = all.stream()
                .map(SentAlert::key)
                .filter(alert -> news.getOrDefault(alert, before.contains(alert)))
                .collect(Collectors.toSet());
        if (!known.equals(before)) {
            var timer = new NotifiedGroup.Timer(now, 0, false, false);
            log.put(
                    key,
                    new NotifiedGroup(
                            "", Map.of(), timer, Map.of(receiver, NotifiedGroup.Receipt.settled(known, now, now))));
        }
        return known;
    }

    /** A muted alert stays if the Alertmanager knows it, which would otherwise resolve it. */
    private static List<SentAlert> routed(
            AlertState board, String receiver, List<SentAlert> all, Set<String> known, long now) {
        Muting muting = new Muting(board, all, now);
        return all.stream()
                .filter(alert -> !alert.firing()
                        || (alert.alert().isOfRule()
                                ? alert.isConfirmed()
                                : alert.alert().endsAt() > now))
                .filter(alert -> RouteNode.taking(board.routes, alert.labels()).stream()
                        .filter(route -> route.receiver().equals(receiver))
                        .anyMatch(route -> known.contains(alert.key())
                                || (route.schedule().mutedBy(now).isEmpty() && !muting.isMuted(alert))))
                .toList();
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
                    some.forEach(alert -> last.news().put(alert.key(), alert.firing()));
                } else {
                    LOG.warn("Alertmanager of {} fails: {}", name, sent.words());
                    some.forEach(alert -> times.replace(state(alert), now + RETRY_MILLIS));
                    long heldUntil = now + sent.retryAfterSeconds() * 1_000;
                    posted.put(name, new Posted(last.url(), times, last.news(), heldUntil, last.turn() + 1));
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
