package io.windlass.metrics.alerting.routing;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A route in the tree of {@code alertmanager.yml}, or a flat route, with all that it inherits.
 *
 * @param id names its groups on the log; it stays the same when other routes change
 * @param key the start of its group keys; empty for a flat route
 * @param continues whether an alert that it takes also tries its later siblings
 */
public record RouteNode(
        String id,
        Optional<String> key,
        List<Matcher> conditions,
        Policy policy,
        Schedule schedule,
        boolean continues,
        List<RouteNode> children) {

    /** Stands in {@code group_by} for all labels. */
    static final String ALL_LABELS = "...";

    /**
     * What the children of a route inherit.
     *
     * @param resolvesAtOnce whether the end of a group does not wait for the next flush
     */
    public record Policy(
            String receiver,
            List<String> groupBy,
            long waitMillis,
            long intervalMillis,
            long repeatMillis,
            boolean resolvesAtOnce) {}

    /** The time intervals of a route, by name. Children do not inherit them. */
    public record Schedule(Map<String, List<TimeInterval>> muted, Map<String, List<TimeInterval>> active) {
        static final Schedule ALWAYS = new Schedule(Map.of(), Map.of());

        /** The names of the intervals because of which the route sends nothing at a time. */
        public List<String> mutedBy(long millis) {
            return !active.isEmpty() && containing(active, millis).isEmpty()
                    ? List.copyOf(active.keySet())
                    : containing(muted, millis);
        }

        private static List<String> containing(Map<String, List<TimeInterval>> all, long millis) {
            return all.keySet().stream()
                    .filter(name -> all.get(name).stream().anyMatch(one -> one.contains(millis)))
                    .toList();
        }
    }

    /** The routes that take an alert among {@code siblings} and their descendants. */
    public static List<RouteNode> taking(List<RouteNode> siblings, Labels labels) {
        List<RouteNode> found = new ArrayList<>();
        for (RouteNode route : siblings) {
            if (Matchers.match(route.conditions, labels)) {
                List<RouteNode> deeper = taking(route.children, labels);
                found.addAll(deeper.isEmpty() ? List.of(route) : deeper);
                if (!route.continues) {
                    break;
                }
            }
        }
        return found;
    }

    public String receiver() {
        return policy.receiver;
    }

    /** The labels that an alert shares with its group. */
    public Labels group(Labels labels) {
        return policy.groupBy.contains(ALL_LABELS) ? labels : labels.keep(policy.groupBy::contains);
    }

    /** The key by which receivers know a group. */
    public String groupKey(Map<String, String> labels, String nameOnLog) {
        return key.map(path -> path + ":" + Labels.of(labels)).orElseGet(() -> id + ":" + nameOnLog);
    }

    /** The number of routes from this one down. */
    public int size() {
        return 1 + children.stream().mapToInt(RouteNode::size).sum();
    }
}
