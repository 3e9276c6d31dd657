package io.windlass.server.simulation.cluster;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.server.simulation.harness.Caller;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.Neighbours;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SimulatedClock;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.harness.Up;
import io.windlass.server.simulation.wallet.Ledger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The nodes and what connects them. */
final class Cluster implements Caller.Site {
    private final List<Ledger> ledgers;
    private final Network network;
    private final List<NodeUnderTest> nodes = new ArrayList<>();
    private final Set<NodeUnderTest> gone = new HashSet<>();
    private Function<String, Optional<Neighbours.Placing>> placing = node -> Optional.empty();

    Cluster(
            Scheduler scheduler,
            Chance chance,
            ClusterDrawn drawn,
            Lending lending,
            List<Ledger> ledgers,
            Trace trace) {
        this.ledgers = ledgers;

        this.network = new Network(scheduler, chance.fork(), drawn.weather());
        for (Drawn own : drawn.nodes()) {
            String name = own.first().node();
            NodeUnderTest node = new NodeUnderTest(
                    scheduler, chance.fork(), own, new Beside(name), lending, ledgers, trace.pen(name + " "));
            nodes.add(node);
            network.add(node);
        }
        List<SimulatedClock> clocks = nodes.stream().map(NodeUnderTest::clock).toList();
        clocks.forEach(clock -> clock.join(clocks));
    }

    /** Gives the nodes a placement; call before they boot. */
    void place(Function<String, Neighbours.Placing> ofNode) {
        placing = ofNode.andThen(Optional::of);
    }

    boolean isGone(NodeUnderTest node) {
        return gone.contains(node);
    }

    @Override
    public Optional<Life> serving(int partition) {
        return decider(partition).filter(Life::canRead);
    }

    /** A replica of a partition that can be read, that of the leader if possible. */
    Optional<Life> holder(int partition) {
        return serving(partition)
                .or(() -> up().flatMap(process -> process.own(partition).stream())
                        .filter(Life::canRead)
                        .findFirst());
    }

    Network network() {
        return network;
    }

    List<NodeUnderTest> nodes() {
        return nodes;
    }

    /** Starts a node, unless it is gone for good. */
    void boot(NodeUnderTest node) {
        if (!gone.contains(node)) {
            node.boot();
        }
    }

    /** Stops a node permanently. */
    void lose(NodeUnderTest node) {
        gone.add(node);
        node.end(false);
    }

    /** The node with a name. */
    NodeUnderTest node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The processes that run. */
    Stream<Up> up() {
        return nodes.stream().flatMap(node -> node.up().stream());
    }

    /** The replica that reports itself as the leader of a partition, counted from 0, if any. */
    Optional<Life> decider(int partition) {
        return decider(ledgers.get(partition));
    }

    /** The same for a partition of any generation. */
    Optional<Life> decider(Ledger ledger) {
        return nodes.stream()
                .filter(node -> node.ledgers().contains(ledger))
                .flatMap(node -> node.up().stream())
                .flatMap(process -> process.own(Lineage.index(ledger.partition())).stream())
                .filter(Life::leads)
                .findFirst();
    }

    /**
     * Whether every partition has a leader and all its replicas are up to date, ignoring lost
     * nodes.
     */
    boolean isAlike() {
        for (int i = 0; i < ledgers.size(); i++) {
            int partition = i;
            long size = ledgers.get(i).size();
            boolean complete = nodes.stream()
                    .filter(node -> !gone.contains(node))
                    .allMatch(node -> node.isReady()
                            && node.ledgers().equals(ledgers)
                            && node.up().orElseThrow().life(partition).committed() == size);
            if (!complete || decider(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** The state of every replica, and the leader that it knows. */
    List<String> state() {
        List<String> states = new ArrayList<>();
        for (NodeUnderTest node : nodes) {
            for (Ledger ledger : node.ledgers()) {
                states.add(node.up()
                        .flatMap(process -> process.own(Lineage.index(ledger.partition())))
                        .map(life -> life.committed()
                                + (life.leads() ? " leads" : " " + life.leader().orElse("?")))
                        .map(text -> node.name() + "/" + ledger.partition() + " " + text)
                        .orElse(node.name() + (node.isUp() ? " has none" : " is down")));
            }
        }
        return states;
    }

    /** The knowledge of one node about the others. */
    private final class Beside implements Neighbours {
        private final String node;

        Beside(String node) {
            this.node = node;
        }

        @Override
        public ReplicaLink link(int partition) {
            return network.link(node, partition);
        }

        @Override
        public Optional<Placing> placing() {
            return placing.apply(node);
        }

        @Override
        public List<Alignment.Post> deciders() {
            return node(node).ledgers().stream()
                    .<Alignment.Post>map(Decider::new)
                    .toList();
        }
    }

    /** Sends tasks to the current leader of a partition. */
    private final class Decider implements Alignment.Post {
        private final Ledger partition;

        Decider(Ledger partition) {
            this.partition = partition;
        }

        @Override
        public boolean post(Consumer<Partition> task) {
            return decider(partition).filter(life -> life.post(task)).isPresent();
        }

        /** A deposed leader that does not know it yet cannot confirm that it is up to date. */
        @Override
        public void read(Consumer<Partition> task, Runnable otherwise) {
            decider(partition)
                    .ifPresentOrElse(
                            life -> life.confirm(isNewest -> {
                                if (isNewest) {
                                    life.post(task);
                                } else {
                                    otherwise.run();
                                }
                            }),
                            otherwise);
        }
    }
}
