package io.windlass.kernel.placement;

import java.util.List;

/**
 * The place of one partition.
 *
 * @param nodes the nodes that should have a replica now
 * @param target the nodes that have one after all planned moves; the first should lead
 * @param isFounding whether no leader has been reported yet; {@code nodes} do not change until then
 */
public record Assignment(List<String> nodes, List<String> target, boolean isFounding) {
    /** Whether a node has a replica now or will get one. */
    public boolean names(String node) {
        return nodes.contains(node) || target.contains(node);
    }

    Assignment toward(List<String> other) {
        return new Assignment(nodes, List.copyOf(other), isFounding);
    }

    Assignment on(List<String> others) {
        return new Assignment(List.copyOf(others), target, false);
    }
}
