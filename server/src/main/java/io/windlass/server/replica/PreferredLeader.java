package io.windlass.server.replica;

import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.SharedLead;
import io.windlass.server.config.GroupKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Hands the lead to the node that {@link SharedLead} names, once that has been reachable for 5 s. Partitions of money
 * share a leader, which saves a transfer between them the network.
 *
 * <p>If the preferred node gave up leadership while running, for example at an operator's request,
 * the wait is 300 s, unless it still leads the partition that this one follows. Used on one event loop.
 */
public final class PreferredLeader {
    /** The number of consecutive checks in which the preferred node must be reachable. */
    static final int STEADY_LOOKS = 5;

    /** The number of checks to wait after the preferred node gave up leadership while running. */
    static final int PEACE_LOOKS = 300;

    private final int partition;
    private final List<String> nodes;
    private final String self;
    private String preferred = "";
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
        this.partition = partition;
        this.nodes = nodes;
        this.isReachable = isReachable;
    }

    private void prefer(String node) {
        if (!node.equals(preferred)) {
            preferred = node;
            patience = STEADY_LOOKS;
            looks = 0;
        }
    }

    /** Call once a second; returns the node to hand leadership to, if that is due. */
    Optional<String> look(ReplicaStatus standing, ClusterView view) {
        SharedLead lead = new SharedLead(view, nodes);
        boolean mayShare = GroupKind.having(partition) == GroupKind.MONEY;
        int followed = mayShare ? lead.followed(partition) : partition;
        prefer(lead.home(followed));
        if (preferred.equals(self)) {
            return Optional.empty();
        }
        if (!isReachable.test(preferred)
                || lead.isResting(preferred)
                || (followed != partition && !lead.isAtHome(followed))) {
            patience = STEADY_LOOKS;
            looks = 0;
        } else if (standing.isLeading()) {
            looks++;
        } else if (standing.leader().isPresent()) {
            boolean leads = standing.leader().get().equals(preferred);
            patience = leads && followed == partition ? PEACE_LOOKS : STEADY_LOOKS;
            looks = 0;
        }
        return looks > 0 && looks % patience == 0 ? Optional.of(preferred) : Optional.empty();
    }
}
