package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.node.hosting.LoopVerticle;
import io.windlass.edge.node.hosting.NodeResources;
import io.windlass.kernel.placement.ClusterMemory;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.PlacementAgent;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.HostedPartition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Runs the node's {@link PlacementAgent} on a thread of its own, which may wait for the disk. */
public final class NodePlacement {
    private static final long LOOK_MILLIS = 500;

    /** Nodes that start together find each other within so many looks. */
    private static final int PATIENT_LOOKS = 20;

    private final Replicas maker;
    private final Optional<PeerNetwork> peers;
    private final SeenGroups seen;
    private final Promise<Void> removed = Promise.promise();

    private volatile IntPredicate isWhole = partition -> true;
    private volatile Optional<PlacementAgent> agent = Optional.empty();

    /** The node's partitions. Called on the agent's thread. */
    interface Partitions {
        void start(int partition, ReplicaPlacement placement);

        void changed(ClusterView view);

        Stream<HostedPartition> replicas();
    }

    /** A placement that has not started. */
    public NodePlacement(Replicas maker, Optional<PeerNetwork> peers, GroupCounts counts) {
        this.maker = maker;
        this.peers = peers;
        this.seen = new SeenGroups(maker.config().groups(), counts);
    }

    SeenGroups seen() {
        return seen;
    }

    /** The cluster as this node sees it. Any thread. */
    public ClusterView view() {
        return agent.map(PlacementAgent::view).orElse(ClusterView.EMPTY);
    }

    /** The room that the nodes have for each partition. Any thread; allocates nothing. */
    public ClusterMemory memory() {
        return agent.isPresent() ? agent().memory() : ClusterMemory.UNKNOWN;
    }

    /** Lets moves here wait until {@code test} accepts their partition. Call before the start. */
    public void awaitFiles(IntPredicate test) {
        isWhole = test;
    }

    /** Completes when the node has been removed from its cluster. */
    public Future<Void> removed() {
        return removed.future();
    }

    /** Whether most of the wanted replicas of every partition vote, or there is no placement. */
    public boolean isReplicated() {
        ClusterView view = view();
        return !view.isPlaced()
                || (view.placement().isComplete()
                        && view.placement().partitions().entrySet().stream()
                                .allMatch(one -> view.replicas(one.getKey()).size()
                                        > one.getValue().target().size() / 2));
    }

    /**
     * Starts groups, and completes when each has started, has failed, or waits for another node that is down or has
     * switched it off. This node must serve the other groups meanwhile.
     */
    Future<?> awaitGroups(List<PartitionGroup> groups, Function<PartitionGroup, Future<Void>> starter) {
        return Future.all(
                groups.stream().map(group -> await(group, starter.apply(group))).toList());
    }

    private Future<Void> await(PartitionGroup group, Future<Void> started) {
        Promise<Void> done = Promise.promise();
        started.onComplete(any -> done.tryComplete());
        AtomicInteger looks = new AtomicInteger();
        long timer = maker.vertx().setPeriodic(LOOK_MILLIS, due -> {
            boolean isDown = group.numbers().stream().allMatch(view()::waitsForNode);
            if (view().isSwitchedOff(group.first()) || (isDown && looks.incrementAndGet() > PATIENT_LOOKS)) {
                done.tryComplete();
            }
        });
        return done.future().onComplete(any -> maker.vertx().cancelTimer(timer));
    }

    Future<Void> start(Partitions partitions) {
        LoopVerticle thread = new LoopVerticle("placement");
        Promise<Void> started = Promise.promise();
        return maker.vertx().deployVerticle(thread).compose(done -> {
            thread.execute(() -> start(thread, partitions, started));
            return started.future();
        });
    }

    /** The agent, once it has started. */
    PlacementAgent agent() {
        return agent.orElseThrow();
    }

    void handOver() {
        agent.ifPresent(PlacementAgent::handOver);
    }

    Future<Void> stop() {
        Promise<Void> stopped = Promise.promise();
        agent.ifPresentOrElse(running -> running.stop(stopped::complete), stopped::complete);
        return stopped.future();
    }

    private void start(Loop loop, Partitions partitions, Promise<Void> started) {
        NodeResources machine = maker.machine();
        PartitionPorts world = new PartitionPorts(
                machine.disk(),
                machine.clock(),
                machine.entropy(),
                loop,
                loop,
                loop,
                machine.links().apply(PeerLink.PLACEMENT_LOG.number()));
        agent = Optional.of(new PlacementAgent(
                maker.config().peers().placement(),
                world,
                machine.links().apply(PeerLink.PLACEMENT.number()),
                PartitionFiles.placement(),
                new PlacementHost(maker, peers, partitions, seen, isWhole, removed::tryComplete)));
        try {
            seen.load();
            agent().start(maker.config().groups().all().stream()
                    .flatMap(group -> group.numbers().stream())
                    .map(PartitionFiles::log)
                    .toList());
            started.complete();
        } catch (IOException | RuntimeException e) {
            started.fail(e);
        }
    }
}
