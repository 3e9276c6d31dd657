package io.windlass.server.replica;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Balances leadership. The placement names the preferred node; without one, partitions go to the
 * nodes round-robin, in name order. Another leader hands over once the preferred node has been
 * reachable for 5 s.
 *
 * <p>If the preferred node gave up leadership while running, for example at an operator's request,
 * the wait is 300 s. Used on one event loop.
 */
public final class PreferredLeader {
    /** The number of consecutive checks in which the preferred node must be reachable. */
    static final int STEADY_LOOKS = 5;

    /** The number of checks to wait after the preferred node gave up leadership while running. */
    static final int PEACE_LOOKS = 300;

    private final String self;
    private String preferred;
    private final Predicate<String> isReachable;
    private int patience = STEADY_LOOKS;
    private int looks;

    /**
     * @param partition its number
     * @param self the name of this node
     * @param nodes the names of all nodes, including this one
     * @param isReachable whether a node is connected
     */
    public PreferredLeader(int partition, String self, List<String> nodes, Predicate<String> isReachable) {
        this.self = self;
        this.preferred = nodes.stream().sorted().toList().get((partition - 1) % nodes.size());
        this.isReachable = isReachable;
    }

    /** Follows the placement. */
    void prefer(String node) {
        if (!node.equals(preferred)) {
            preferred = node;
            patience = STEADY_LOOKS;
            looks = 0;
        }
    }

    /** Call once a second; returns the node to hand leadership to, if that is due. */
    Optional<String> look(ReplicaStatus standing) {
        if (preferred.equals(self)) {
            return Optional.empty();
        }
        if (!isReachable.test(preferred)) {
            patience = STEADY_LOOKS;
            looks = 0;
        } else if (standing.isLeading()) {
            looks++;
        } else if (standing.leader().isPresent()) {
            boolean leads = standing.leader().get().equals(preferred);
            patience = leads ? PEACE_LOOKS : STEADY_LOOKS;
            looks = 0;
        }
        return looks > 0 && looks % patience == 0 ? Optional.of(preferred) : Optional.empty();
    }
}
