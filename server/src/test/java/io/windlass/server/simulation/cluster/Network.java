package io.windlass.server.simulation.cluster;

import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects each pair of nodes with one {@link Way} per direction, which the links of all partitions
 * share.
 */
final class Network {
    private final Scheduler scheduler;
    private final Chance chance;
    private final Weather weather;
    private final Map<String, NodeUnderTest> nodes = new HashMap<>();
    private final Map<String, Way> ways = new HashMap<>();
    private final Map<String, End> ends = new HashMap<>();
    private long sent;

    /**
     * The latency and loss of the network, drawn from a seed.
     *
     * @param latencyNanos the maximum latency of most messages
     * @param tailNanos the maximum latency of the slowest 1%
     * @param lostOfThousand the messages lost per thousand while nothing is broken
     */
    record Weather(long latencyNanos, long tailNanos, int lostOfThousand) {}

    Network(Scheduler scheduler, Chance chance, Weather weather) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.weather = weather;
    }

    void add(NodeUnderTest node) {
        for (String other : nodes.keySet()) {
            ways.put(node.name() + ">" + other, new Way(scheduler, chance.fork(), weather));
            ways.put(other + ">" + node.name(), new Way(scheduler, chance.fork(), weather));
        }
        nodes.put(node.name(), node);
    }

    /** The connection from one node to another. */
    Way way(String from, String to) {
        return ways.get(from + ">" + to);
    }

    /** Creates the link of a replica for its node's newly started process. */
    ReplicaLink link(String node, int partition) {
        End end = new End(node, partition);
        ends.put(node + "/" + partition, end);
        return end;
    }

    /**
     * Drops the messages in flight to a process that has ended; those that it sent still arrive.
     */
    void ended(String node) {
        for (String other : nodes.keySet()) {
            if (!other.equals(node)) {
                way(other, node).lose();
                way(node, other).breakOff();
            }
        }
    }

    /** The messages that replicas have sent. */
    long sent() {
        return sent;
    }

    /** Removes all network faults. */
    void heal() {
        ways.values().forEach(Way::heal);
    }

    /** One end of a partition's links, for one process of a node. */
    private final class End implements ReplicaLink {
        private final String node;
        private final int partition;
        private Optional<Receiver> receiver = Optional.empty();

        End(String node, int partition) {
            this.node = node;
            this.partition = partition;
        }

        @Override
        public void open(Receiver opened) {
            receiver = Optional.of(opened);
        }

        @Override
        public void send(String target, List<byte[]> message) {
            if (isCurrent() && !target.equals(node)) {
                sent++;
                way(node, target).send(nodes.get(target).pace(), () -> arrive(target, message));
            }
        }

        @Override
        public boolean isReachable(String target) {
            return !target.equals(node)
                    && nodes.get(target).isUp()
                    && !way(node, target).isCut();
        }

        @Override
        public void close() {
            receiver = Optional.empty();
        }

        private void arrive(String target, List<byte[]> message) {
            End other = ends.get(target + "/" + partition);
            if (other != null && nodes.get(target).isUp()) {
                other.receiver.ifPresent(heard -> heard.received(node, whole(message)));
            }
        }

        private boolean isCurrent() {
            return ends.get(node + "/" + partition) == this;
        }
    }

    private static byte[] whole(List<byte[]> message) {
        int length = message.stream().mapToInt(part -> part.length).sum();
        byte[] whole = new byte[length];
        int at = 0;
        for (byte[] part : message) {
            System.arraycopy(part, 0, whole, at, part.length);
            at += part.length;
        }
        return whole;
    }
}
