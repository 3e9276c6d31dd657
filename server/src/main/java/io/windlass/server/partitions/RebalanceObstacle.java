package io.windlass.server.partitions;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.PlacedNode;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementSettings;
import java.util.Optional;
import java.util.stream.Stream;

/** The reasons for which a cluster cannot be rebalanced now, each with its remedy. */
final class RebalanceObstacle {
    private RebalanceObstacle() {}

    static Optional<Unavailable> find(ClusterView view, PlacementSettings own, int format) {
        if (!view.isPlaced() && format < Placement.FORMAT) {
            return Optional.of(FormatFeature.TOO_NEW);
        }
        Placement placement = view.placement();
        return Stream.concat(own.nodes().stream(), placement.nodes().keySet().stream())
                .filter(
                        node ->
                                !placement.nodes().containsKey(node)
                                        || placement.is(node, PlacedNode.State.ACTIVE))
                .flatMap(node -> obstacle(view, node, own.replicas()).stream())
                .findFirst()
                .map(why -> new Unavailable(Reason.STARTING, why))
                .or(
                        () ->
                                placement.isComplete()
                                        ? Optional.empty()
                                        : Optional.of(
                                                new Unavailable(
                                                        Reason.STARTING,
                                                        "the placement is new: try again")));
    }

    private static Optional<String> obstacle(ClusterView view, String node, int replicas) {
        boolean isListed = view.placement().nodes().containsKey(node);
        if (!view.isUp(node)) {
            return Optional.of(
                    "node "
                            + node
                            + " is down: start it, or "
                            + (isListed
                                    ? "remove it with POST /v1/cluster/remove"
                                    : "take it out of peers.nodes"));
        }
        if (!view.isUsable(node)) {
            return Optional.of(
                    "node "
                            + node
                            + " is missing in peers.nodes of "
                            + String.join(", ", view.unaware(node))
                            + ": add it there and restart");
        }
        int other = view.reports().get(node).settings().replicas();
        if (other != replicas) {
            return Optional.of(
                    "peers.replicas is "
                            + other
                            + " on node "
                            + node
                            + " and "
                            + replicas
                            + " here: give all nodes the same number");
        }
        return isListed || !view.isPlaced()
                ? Optional.empty()
                : Optional.of("node " + node + " is joining the placement: send the request again");
    }
}
