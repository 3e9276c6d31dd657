package io.windlass.server.partitions;

import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.NodeMemory;
import io.windlass.kernel.placement.ReplicaHost;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.server.replica.HostedPartition;
import io.windlass.server.replica.PartitionFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node as its placement agent directs it. Called on the agent's thread. */
final class PlacementHost implements ReplicaHost {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementHost.class);

    private final Replicas maker;
    private final Optional<PeerNetwork> peers;
    private final NodePlacement.Partitions partitions;
    private final SeenGroups seen;
    private final IntPredicate isWhole;
    private final Runnable onRemoved;
    private String lastFailure = "";

    PlacementHost(
            Replicas maker,
            Optional<PeerNetwork> peers,
            NodePlacement.Partitions partitions,
            SeenGroups seen,
            IntPredicate isWhole,
            Runnable onRemoved) {
        this.maker = maker;
        this.peers = peers;
        this.partitions = partitions;
        this.seen = seen;
        this.isWhole = isWhole;
        this.onRemoved = onRemoved;
    }

    @Override
    public void start(int partition, ReplicaPlacement placement) {
        partitions.start(partition, placement);
    }

    @Override
    public void changed(ClusterView view) {
        if (view.isPlaced()) {
            // A node without replicas has no other source.
            view.reports().values().forEach(report -> maker.service().format().reached(report.format()));
            peers.ifPresent(network -> network.hasData(view.placement().cluster()));
            peers.ifPresent(network -> network.place(maker.config().peers().nodes(view.placement())));
        }

        partitions.changed(view);
        seen.follow(view);
    }

    @Override
    public void removed() {
        onRemoved.run();
    }

    @Override
    public void failed(Throwable cause) {
        PartitionFailure failure = PartitionFailure.of(cause);
        if (!failure.words().equals(lastFailure)) {
            lastFailure = failure.words();
            LOG.error("the placement could not be written, retrying: {}", lastFailure);
        }
    }

    @Override
    public List<String> nodes() {
        return Stream.concat(
                        Stream.of(maker.config().peers().node()),
                        peers.stream().flatMap(network -> network.others().stream()))
                .toList();
    }

    @Override
    public boolean isWhole(int partition) {
        return isWhole.test(partition);
    }

    @Override
    public int format() {
        return maker.service().format().inUse();
    }

    @Override
    public String cluster() {
        return peers.map(PeerNetwork::ownData).orElse("");
    }

    @Override
    public NodeMemory memory() {
        return MemoryReport.of(
                maker.config().memory(),
                partitions.replicas().map(HostedPartition::watch).toList());
    }
}
