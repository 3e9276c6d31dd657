package io.windlass.server.partitions;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.PlacedNode;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementSettings;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A reason for which a cluster cannot be rebalanced now.
 *
 * @param answer names the remedy
 * @param isPassing whether it ends by itself within a moment
 */
record RebalanceObstacle(Unavailable answer, boolean isPassing) {
    static Optional<RebalanceObstacle> find(ClusterView view, PlacementSettings own, Predicate<String> isReachable) {
        Placement placement = view.placement();
        return Stream.of(own.nodes(), placement.nodes().keySet(), view.reports().keySet())
                .flatMap(Collection::stream)
                .filter(node -> !placement.nodes().containsKey(node) || placement.is(node, PlacedNode.State.ACTIVE))
                .flatMap(node -> (view.isUp(node)
                                ? ofRunning(view, node, own.replicas())
                                : ofSilent(view, node, isReachable.test(node)))
                        .stream())
                .findFirst()
                .or(() -> placement.isComplete() ? Optional.empty() : of("the placement is new: try again", true));
    }

    private static Optional<RebalanceObstacle> ofSilent(ClusterView view, String node, boolean isReachable) {
        String remedy = view.placement().nodes().containsKey(node)
                ? "remove it with POST /v1/cluster/remove"
                : "take it out of peers.nodes";
        return of("node " + node + " is down: start it, or " + remedy, isReachable);
    }

    private static Optional<RebalanceObstacle> ofRunning(ClusterView view, String node, int replicas) {
        int other = view.reports().get(node).settings().replicas();
        if (other != replicas) {
            return of(
                    "peers.replicas is "
                            + other
                            + " on node "
                            + node
                            + " and "
                            + replicas
                            + " here: give all nodes the same number",
                    false);
        }
        if (!view.isPlaced()) {
            String unaware = String.join(", ", view.unaware(node));
            return unaware.isEmpty()
                    ? Optional.empty()
                    : of(
                            "node " + node + " is missing in peers.nodes of " + unaware + ": add it there and restart",
                            false);
        }
        return view.placement().has(node) && view.isUsable(node)
                ? Optional.empty()
                : of("node " + node + " is joining the placement: send the request again", true);
    }

    private static Optional<RebalanceObstacle> of(String why, boolean isPassing) {
        return Optional.of(new RebalanceObstacle(new Unavailable(Reason.STARTING, why), isPassing));
    }
}
