package io.windlass.edge.cluster;

import io.windlass.kernel.ports.ReplicaLink;
import java.util.List;
import java.util.Optional;

/** Reaches the other replicas of one partition over the connections of the node. Any thread. */
final class PartitionLink implements ReplicaLink {
    private final int partition;
    private final PeerNetwork network;
    private final MessageDispatcher arrivals;
    private volatile Optional<Receiver> receiver = Optional.empty();

    PartitionLink(int partition, PeerNetwork network, MessageDispatcher arrivals) {
        this.partition = partition;
        this.network = network;
        this.arrivals = arrivals;
    }

    @Override
    public void open(Receiver newReceiver) {
        receiver = Optional.of(newReceiver);
        arrivals.open(partition, newReceiver);
    }

    @Override
    public void send(String node, List<byte[]> message) {
        if (receiver.isPresent()) {
            network.send(node, Frame.of(FrameKind.MESSAGE, partition, message));
        }
    }

    @Override
    public boolean isReachable(String node) {
        return network.isReachable(node);
    }

    @Override
    public void close() {
        receiver.ifPresent(old -> arrivals.close(partition, old));
        receiver = Optional.empty();
    }

    @Override
    public int timeoutMillis() {
        return network.timeoutMillis();
    }
}
