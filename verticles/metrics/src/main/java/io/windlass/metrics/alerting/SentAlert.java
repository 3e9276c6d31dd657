package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.notify.GroupedAlert;
import io.windlass.metrics.alerting.notify.Texts;
import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An alert as Prometheus hands it to Alertmanager: firing or resolved, and with external labels.
 *
 * @param key its {@link #identity}, or the like for labels that relabeling has changed
 * @param isConfirmed see {@link AlertState#unconfirmed}
 * @param isOfLoneNode whether its rule is evaluated by a node that acts alone
 */
record SentAlert(
        String key, Alert alert, Labels labels, String generatorUrl, boolean isConfirmed, boolean isOfLoneNode) {
    private static final String LONE_WARNING =
            "Sent by a node without a majority, which may be cut off from its targets.";

    /**
     * The alerts of a tenant. Alerts with the same labels are one, which fires if any of them does.
     *
     * @param externalUrl the address of the node in links
     */
    static List<SentAlert> all(AlertState board, String externalUrl) {
        Map<String, String> links = new HashMap<>();
        for (RuleGroup group : board.rules.values()) {
            for (Rule rule : group.rules()) {
                links.put(Evaluation.source(group, rule), rule.expr());
            }
        }
        Map<String, String> encoded = new HashMap<>();
        Map<Labels, SentAlert> all = new LinkedHashMap<>();
        board.alerts.values().forEach(alert -> {
            if (alert.state() == State.PENDING && alert.firedAt() == 0) {
                return;
            }
            Map<String, String> labels = new HashMap<>(alert.labels());
            String link = alert.generatorUrl() == null ? "" : alert.generatorUrl();
            String key = identity(alert);
            if (alert.isOfRule()) {
                board.externalLabels().forEach(labels::putIfAbsent);
                Map<String, String> before = new HashMap<>(labels);
                if (!relabel(board, labels)) {
                    return;
                }
                key = labels.equals(before) ? key : Texts.digest("\n" + Labels.of(labels));

                link = encoded.computeIfAbsent(
                        links.getOrDefault(alert.rule(), "ALERTS"), query -> link(externalUrl, query));
            }
            SentAlert sent = new SentAlert(
                    key,
                    alert,
                    Labels.of(labels),
                    link,
                    !board.unconfirmed.contains(alert.rule()),
                    board.isAlone && alert.isOfRule());
            all.merge(sent.labels, sent, (one, other) -> one.outlasts(other) ? one : other);
        });
        return List.copyOf(all.values());
    }

    private static boolean relabel(AlertState board, Map<String, String> labels) {
        try {
            return board.relabeling.apply(labels) && !labels.isEmpty();
        } catch (QueryException tooLong) {
            // A page with unfinished labels is better than none.
            return true;
        }
    }

    /** Names an alert by its labels, whichever rule or program it comes from. */
    static String identity(Alert alert) {
        return Texts.digest("\n" + alert.set());
    }

    private static String link(String externalUrl, String query) {
        return externalUrl + "/console/metrics?expr=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    }

    /** A firing alert of a rule has no end, so it outlasts its own echo from another node. */
    private boolean outlasts(SentAlert other) {
        if (firing() && other.firing()) {
            return (alert.isOfRule() && isConfirmed) || !other.isConfirmed;
        }
        return firing() || (!other.firing() && alert.endsAt() > other.alert.endsAt());
    }

    boolean firing() {
        return alert.firing();
    }

    /** Prometheus names the time at which an alert fired, not the one at which it was pending. */
    long startsAt() {
        return alert.isOfRule() ? alert.firedAt() : alert.activeAt();
    }

    String fingerprint() {
        return GroupedAlert.fingerprint(labels.asMap());
    }

    GroupedAlert grouped() {
        return new GroupedAlert(
                labels.asMap(), annotations(), firing(), startsAt(), alert.endsAt(), generatorUrl, alert.value());
    }

    /** The warning is no label, so the alert keeps its identity, its route and its silences. */
    private Map<String, String> annotations() {
        if (!isOfLoneNode) {
            return alert.annotations();
        }
        Map<String, String> all = new HashMap<>(alert.annotations());
        all.put(GroupedAlert.WARNING, LONE_WARNING);
        return all;
    }
}
