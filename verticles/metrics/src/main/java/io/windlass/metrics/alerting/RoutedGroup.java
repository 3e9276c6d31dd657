package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.promql.series.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The alerts that a route takes and that agree in its {@code group_by}. */
record RoutedGroup(RouteNode route, Labels labels, List<SentAlert> alerts) {

    /** The alerts of all groups together. Thousands of routes may each take every alert. */
    private static final int MEMBERS_MAX = 200_000;

    private record Key(String route, Labels labels) {}

    /** The groups of {@code alerts}; the last alerts are left out once {@link #isFull}. */
    static Collection<RoutedGroup> all(AlertState board, List<SentAlert> alerts) {
        Map<Key, RoutedGroup> groups = new LinkedHashMap<>();
        int members = 0;
        for (SentAlert alert : alerts) {
            if (members >= MEMBERS_MAX) {
                break;
            }
            for (RouteNode route : RouteNode.taking(board.routes, alert.labels())) {
                groups.computeIfAbsent(
                                new Key(route.id(), route.group(alert.labels())),
                                key -> new RoutedGroup(route, key.labels(), new ArrayList<>()))
                        .alerts()
                        .add(alert);
                members++;
            }
        }
        return groups.values();
    }

    static boolean isFull(Collection<RoutedGroup> groups) {
        return groups.stream().mapToInt(group -> group.alerts.size()).sum() >= MEMBERS_MAX;
    }
}
