package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.routing.Conditions;
import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** The firing alerts that pass the filters of a request, as the API of Alertmanager shows them. */
final class AlertListing {
    private static final long GROUPS_CHARS_MAX = 32 << 20;

    private final long now;
    private final AlertState board;
    private final AlertRequest query;
    private final Muting muting;
    private final List<Matcher> receivers;
    private final List<SentAlert> selected;

    AlertListing(AlertState board, AlertRequest query, String externalUrl, long now) {
        this.now = now;
        List<SentAlert> all = SentAlert.all(board, externalUrl);
        List<Matcher> filter = Conditions.of(Map.of(), query.all("filter"));
        LongConsumer memory = Matchers.limit();
        this.board = board;
        this.query = query;
        this.muting = new Muting(board, all, now);
        this.receivers = query.all("receiver").stream()
                .filter(text -> !text.isEmpty())
                .map(text -> Matcher.of("name", Matcher.Kind.MATCHES, text, memory))
                .toList();
        this.selected = all.stream()
                .filter(alert -> alert.firing() && Matchers.match(filter, alert.labels()))
                .filter(this::hasWantedState)
                .toList();
    }

    private boolean hasWantedState(SentAlert alert) {
        boolean isSilenced = !muting.silencedBy(alert).isEmpty();
        boolean isInhibited = !muting.inhibitedBy(alert).isEmpty();
        return (isSilenced || isInhibited || query.isWanted("active"))
                && (!isSilenced || query.isWanted("silenced"))
                && (!isInhibited || query.isWanted("inhibited"));
    }

    private boolean isWanted(RouteNode route) {
        return receivers.stream().allMatch(one -> one.matches(route.receiver()));
    }

    List<Map<String, Object>> alerts() {
        return selected.stream()
                .filter(alert -> receivers.isEmpty() || routes(alert).stream().anyMatch(this::isWanted))
                .map(alert -> shown(alert, List.of()))
                .toList();
    }

    private List<RouteNode> routes(SentAlert alert) {
        return RouteNode.taking(board.routes, alert.labels());
    }

    List<Map<String, Object>> groups() {
        List<RoutedGroup> groups = new ArrayList<>(RoutedGroup.all(board, selected, why -> {
            throw AlertingException.invalid(why + ", or ask with filter");
        }));
        groups.sort(Comparator.comparing(RoutedGroup::labels, Labels::compareTo));
        List<Map<String, Object>> all = new ArrayList<>();
        long chars = 0;
        for (RoutedGroup group : groups) {
            List<String> mutedBy = group.route().schedule().mutedBy(now);
            if (isWanted(group.route()) && (mutedBy.isEmpty() || query.isWanted("muted"))) {
                chars += group.alerts().stream().mapToLong(AlertListing::chars).sum();
                if (chars > GROUPS_CHARS_MAX) {
                    throw AlertingException.invalid("the groups have more than 32 MB: ask with filter or receiver");
                }
                Map<String, Object> shown = new LinkedHashMap<>();
                shown.put("labels", group.labels().asMap());
                shown.put("receiver", Map.of("name", group.route().receiver()));
                shown.put(
                        "alerts",
                        group.alerts().stream().map(one -> shown(one, mutedBy)).toList());
                all.add(shown);
            }
        }
        return all;
    }

    /** About the length of a shown alert. */
    private static long chars(SentAlert alert) {
        return 400L
                + alert.labels().bytes()
                + alert.generatorUrl().length()
                + alert.alert().annotations().toString().length();
    }

    private Map<String, Object> shown(SentAlert alert, List<String> mutedBy) {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put(
                "inhibitedBy",
                muting.inhibitedBy(alert).stream().map(SentAlert::fingerprint).toList());
        status.put("silencedBy", muting.silencedBy(alert));
        status.put("mutedBy", mutedBy);
        status.put("state", muting.isMuted(alert) || !mutedBy.isEmpty() ? "suppressed" : "active");
        long end = alert.alert().endsAt();
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("annotations", alert.alert().annotations());
        shown.put("endsAt", Silence.time(end == 0 ? now + board.resolveMillis() : end));
        shown.put("fingerprint", alert.fingerprint());
        shown.put(
                "receivers",
                routes(alert).stream()
                        .map(route -> Map.of("name", route.receiver()))
                        .distinct()
                        .toList());
        shown.put("startsAt", Silence.time(alert.startsAt()));
        shown.put("status", status);
        shown.put("updatedAt", Silence.time(alert.alert().firedAt()));
        shown.put("generatorURL", alert.generatorUrl());
        shown.put("labels", alert.labels().asMap());
        return shown;
    }
}
