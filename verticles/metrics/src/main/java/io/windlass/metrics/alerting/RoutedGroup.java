package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The alerts that a route takes and that agree in its {@code group_by}. */
record RoutedGroup(RouteNode route, Labels labels, List<SentAlert> alerts) {

    private record Key(String route, Labels labels) {}

    static Collection<RoutedGroup> all(AlertState board, List<SentAlert> alerts) {
        Map<Key, RoutedGroup> groups = new LinkedHashMap<>();
        for (SentAlert alert : alerts) {
            for (RouteNode route : RouteNode.taking(board.routes, alert.labels())) {
                groups.computeIfAbsent(
                                new Key(route.id(), route.group(alert.labels())),
                                key -> new RoutedGroup(route, key.labels(), new ArrayList<>()))
                        .alerts()
                        .add(alert);
            }
        }
        return groups.values();
    }
}
