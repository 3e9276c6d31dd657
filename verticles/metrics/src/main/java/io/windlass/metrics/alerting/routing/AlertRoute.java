package io.windlass.metrics.alerting.routing;

import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects and groups the alerts of a receiver.
 *
 * @param match labels with the values that alerts have to have; null for any
 * @param matchers further conditions, such as {@code severity=~"page|warning"}; null for none
 * @param groupBy labels by which alerts share a message; {@code ...} for all
 * @param groupWaitSeconds before the first message of a group
 * @param groupIntervalSeconds before one about changes of the group
 * @param repeatHours before the same message again
 * @param resolveAtOnce null for yes if the group interval is the default one
 */
public record AlertRoute(
        Map<String, String> match,
        List<String> matchers,
        String receiver,
        List<String> groupBy,
        Integer groupWaitSeconds,
        Integer groupIntervalSeconds,
        Double repeatHours,
        Boolean resolveAtOnce) {

    private static final int INTERVAL_SECONDS = 300;
    private static final int SECONDS_MAX = 86_400;
    private static final int HOURS_MAX = 24 * 365;

    public AlertRoute {
        matchers = matchers == null ? null : Conditions.inPromql(matchers);
        groupBy = groupBy == null ? List.of("alertname") : List.copyOf(groupBy);
        groupWaitSeconds = groupWaitSeconds == null ? 30 : groupWaitSeconds;
        groupIntervalSeconds = groupIntervalSeconds == null ? INTERVAL_SECONDS : groupIntervalSeconds;
        repeatHours = repeatHours == null ? 4 : repeatHours;
    }

    public static AlertRoute parse(String text) {
        AlertRoute route = Json.read(text, AlertRoute.class);
        if (route.receiver == null || route.receiver.isEmpty()) {
            throw AlertingException.invalid("receiver must name a receiver");
        }
        boolean sound = isBetween(route.groupWaitSeconds, 0, SECONDS_MAX)
                && isBetween(route.groupIntervalSeconds, 1, SECONDS_MAX)
                && isBetween(route.repeatHours, 0.01, HOURS_MAX);
        if (!sound) {
            throw AlertingException.invalid("group_wait_seconds must be 0 to 86400, group_interval_seconds 1 to 86400,"
                    + " repeat_hours 0.01 to 8760");
        }
        route.node("");
        return route;
    }

    private static boolean isBetween(double value, double least, double most) {
        return value >= least && value <= most;
    }

    /** This route as a sibling of the root of the tree; it never hides an alert from others. */
    public RouteNode node(String name) {
        long repeatMillis = (long) (repeatHours * 3_600_000);
        return new RouteNode(
                name,
                Optional.empty(),
                Conditions.of(match, matchers),
                new RouteNode.Policy(
                        receiver,
                        groupBy,
                        groupWaitSeconds * 1000L,
                        Math.min(groupIntervalSeconds * 1000L, repeatMillis),
                        repeatMillis,
                        resolveAtOnce == null ? groupIntervalSeconds == INTERVAL_SECONDS : resolveAtOnce),
                RouteNode.Schedule.ALWAYS,
                true,
                List.of());
    }
}
