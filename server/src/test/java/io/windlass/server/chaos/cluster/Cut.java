package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.cluster.Relay.Pair;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A network fault that blocks some connections between nodes. */
final class Cut implements Accident {
    private final Cluster cluster;
    private final Relay relay;
    private final Extent extent;
    private final List<Pair> pairs = new ArrayList<>();

    /** The connections that are cut. */
    enum Extent {
        /** Traffic between two nodes is blocked in one direction. */
        ONE_WAY,
        /** The leader can send but receives nothing. */
        DEAF_LEADER,
        /** The leader can receive but nothing that it sends arrives. */
        MUTE_LEADER,
        /** The leader is isolated in both directions. */
        LEADER_OFF,
        /** A follower can send but receives nothing. */
        DEAF_FOLLOWER
    }

    Cut(Cluster cluster, Relay relay, Extent extent) {
        this.cluster = cluster;
        this.relay = relay;
        this.extent = extent;
    }

    @Override
    public String begin(Random random) throws IOException {
        Victims victims = extent == Extent.DEAF_FOLLOWER ? Victims.FOLLOWER : Victims.LEADER;
        int node = victims.of(cluster, random).get(0);
        for (int other : cluster.nodes()) {
            Pair said = new Pair(node, other);
            if (other != node && extent != Extent.DEAF_LEADER && extent != Extent.DEAF_FOLLOWER) {
                pairs.add(said);
            }
            if (other != node && extent != Extent.MUTE_LEADER) {
                pairs.add(said.back());
            }
        }
        if (extent == Extent.ONE_WAY) {
            Pair one = pairs.get(random.nextInt(pairs.size()));
            pairs.removeIf(pair -> !pair.equals(one));
        }
        pairs.forEach(pair -> relay.cut(pair, true));
        return pairs.toString();
    }

    @Override
    public void end() {
        pairs.forEach(pair -> relay.cut(pair, false));
        pairs.clear();
    }

    /** Some cuts last until a replica is stale. */
    @Override
    public int millis(Random random) {
        return 3 * Accident.super.millis(random);
    }
}
