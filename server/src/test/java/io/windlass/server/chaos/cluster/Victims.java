package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The nodes that an accident hits. */
enum Victims {
    /** The leader. */
    LEADER,
    /** A follower. */
    FOLLOWER,
    /** The leader and a follower, so that no majority is left. */
    TWO;

    /** The numbers of the nodes. */
    @SuppressWarnings("ListRemoveAmbiguous")
    List<Integer> of(Cluster cluster, Random random) throws IOException {
        int leader = cluster.leader();
        List<Integer> others = new ArrayList<>(cluster.nodes());
        others.remove((Integer) leader);
        Collections.shuffle(others, random);
        return switch (this) {
            case LEADER -> List.of(leader);
            case FOLLOWER -> List.of(others.get(0));
            case TWO -> List.of(leader, others.get(0));
        };
    }
}
