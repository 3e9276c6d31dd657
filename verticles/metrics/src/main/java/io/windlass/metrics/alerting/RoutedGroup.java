package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.promql.series.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The alerts that a route takes and that agree in its {@code group_by}. */
record RoutedGroup(RouteNode route, Labels labels, List<SentAlert> alerts) {

    /** The alerts of all groups together. Thousands of routes may each take every alert. */
    private static final int MEMBERS_MAX = 200_000;

    private record Key(String route, Labels labels) {}

    /** The groups of {@code alerts}; {@code onRefusal} gets the reason for each alert that is left out. */
    static Collection<RoutedGroup> all(AlertState board, List<SentAlert> alerts, Consumer<String> onRefusal) {
        Map<Key, RoutedGroup> groups = new LinkedHashMap<>();
        NameCounts members = new NameCounts("alerts in groups", MEMBERS_MAX);
        for (SentAlert alert : alerts) {
            Optional<String> refusal = members.refusal(alert.alert().name());
            if (refusal.isPresent()) {
                onRefusal.accept(refusal.get());
                continue;
            }
            for (RouteNode route : RouteNode.taking(board.routes, alert.labels())) {
                groups.computeIfAbsent(
                                new Key(route.id(), route.group(alert.labels())),
                                key -> new RoutedGroup(route, key.labels(), new ArrayList<>()))
                        .alerts()
                        .add(alert);
                members.add(alert.alert().name(), 1);
            }
        }
        return groups.values();
    }

    /** The rarest alert name in the group, so that a storm holds back no page that shares a group with it. */
    String name(Map<String, Long> alertsByName) {
        return alerts.stream()
                .map(one -> one.alert().name())
                .min(Comparator.comparing(alertsByName::get))
                .orElseThrow();
    }
}
