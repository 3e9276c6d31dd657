package io.windlass.server.simulation.cluster;

import io.windlass.kernel.placement.Assignment;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.PlacedNode.State;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementAgent;
import io.windlass.kernel.placement.PlacementSettings;
import io.windlass.kernel.placement.Planner;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.Neighbours;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SimulatedClock;
import io.windlass.server.simulation.harness.Up;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.Ledger;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the placement of a simulated cluster while accidents happen: sets {@code peers.replicas}
 * on a cluster that has run, rebalances to other numbers of replicas, removes nodes, and adds them
 * again with empty disks.
 */
final class Operator {
    private static final int ACTIVE_MIN = 3;

    private static final int CLOCK_SECONDS = 30;

    private final Scheduler scheduler;
    private final Chance chance;
    private final Cluster cluster;
    private final Accidents accidents;
    private final List<Integer> counts;
    private final int firstCount;
    private final long bytesPerSecond;
    private final Map<String, Integer> settings = new HashMap<>();
    private int votersMin;
    private int secondsOver;
    private boolean isOver;

    /**
     * @param counts the numbers of replicas to choose from
     */
    Operator(Scheduler scheduler, Chance chance, Cluster cluster, Accidents accidents, List<Integer> counts) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.cluster = cluster;
        this.accidents = accidents;
        this.counts = counts;
        this.firstCount = chance.pick(counts);
        this.bytesPerSecond = 8_000L << chance.between(0, 8);
        this.votersMin = Math.min(firstCount, ACTIVE_MIN);
        boolean isSetLater = chance.percent(25);
        for (NodeUnderTest node : cluster.nodes()) {
            settings.put(node.name(), isSetLater ? 0 : firstCount);
        }
        cluster.place(this::placing);
    }

    /** Acts for {@code nanos} from now on. */
    void begin(long nanos) {
        for (NodeUnderTest node : cluster.nodes()) {
            if (settings.get(node.name()) == 0) {
                scheduler.after(chance.nanos(nanos / 2), () -> restartPlaced(node));
            }
        }
        for (int i = chance.between(1, 6); i > 0; i--) {
            scheduler.after(chance.nanos(nanos), this::act);
        }
    }

    /** Whether every node has a placement in which all partitions have begun. */
    boolean hasBegun() {
        return cluster.nodes().stream()
                .allMatch(node -> node.up().filter(Operator::hasBegun).isPresent());
    }

    private static boolean hasBegun(Up process) {
        Collection<Assignment> all = view(process).placement().partitions().values();
        return all.size() > 1 && all.stream().noneMatch(Assignment::isFounding);
    }

    /** Stops acting, except to remove the nodes that are gone for good. */
    void end() {
        isOver = true;
        if (++secondsOver % CLOCK_SECONDS == 0) {
            setClocks();
        }
        for (NodeUnderTest node : cluster.nodes()) {
            if (cluster.isGone(node)) {
                votersMin = Math.min(votersMin, ACTIVE_MIN - 1);
                cluster.up()
                        .findFirst()
                        .ifPresent(up -> up.holdings()
                                .agent()
                                .edit(
                                        view -> Planner.remove(view.placement(), node.name(), view::isUsable),
                                        isDone -> {}));
            }
        }
        scheduler.after(Scheduler.SECOND, this::end);
    }

    /** A leader that is to leave waits for a successor whose clock is right. */
    private void setClocks() {
        List<SimulatedClock> clocks =
                cluster.nodes().stream().map(NodeUnderTest::clock).toList();
        long latest =
                clocks.stream().mapToLong(SimulatedClock::epochNanos).max().orElseThrow();
        clocks.forEach(clock -> clock.set(latest - clock.epochNanos()));
    }

    /** The work that is left; empty when every replica is on its target and nowhere else. */
    Optional<String> unfinished(List<Ledger> ledgers) {
        List<NodeUnderTest> left =
                cluster.nodes().stream().filter(node -> !cluster.isGone(node)).toList();
        for (NodeUnderTest node : left) {
            ClusterView view = node.up().map(Operator::view).orElse(ClusterView.EMPTY);
            Placement placement = view.placement();
            if (!view.isCurrent()
                    || !node.isReady()
                    || !placement
                            .nodesIn(State.ACTIVE)
                            .equals(left.stream().map(NodeUnderTest::name).toList())
                    || !placement.nodesIn(State.LEAVING).isEmpty()
                    || !view.moves(placement).isEmpty()) {
                return Optional.of(node.name() + " sees " + placement + " and " + view.reports());
            }
            for (Ledger ledger : ledgers) {
                boolean isWanted = placement
                        .of(ledger.partition())
                        .filter(place -> place.names(node.name()))
                        .isPresent();
                String files = "partitions/" + ledger.partition();
                Optional<Life> own = node.up().orElseThrow().own(ledger.partition() - 1);
                boolean isDone = isWanted
                        ? own.filter(life -> life.committed() == ledger.size()).isPresent()
                        : own.isEmpty() && node.disk().paths().stream().noneMatch(path -> path.contains(files));
                if (!isDone || view.leader(ledger.partition()).isEmpty()) {
                    return Optional.of("partition "
                            + ledger.partition()
                            + " on "
                            + node.name()
                            + " in "
                            + placement
                            + " and "
                            + view.reports());
                }
            }
        }
        return Optional.empty();
    }

    private static ClusterView view(Up process) {
        return process.holdings().agent().view();
    }

    private Neighbours.Placing placing(String name) {
        NodeUnderTest node = cluster.node(name);
        List<String> names = cluster.nodes().stream().map(NodeUnderTest::name).toList();
        String zone = names.size() > 4 ? "z" + names.indexOf(name) % 3 : "";
        return new Neighbours.Placing(
                new PlacementSettings(name, zone, "", "", names, settings.get(name), bytesPerSecond, List.of()),
                cluster::holder,
                this::check,
                () -> accidents.mayInterrupt(node),
                () -> removed(node));
    }

    /** Only the member on a lost disk goes before another one has taken its place. */
    private void check(int partition, ReplicaPlacement.Lead lead) {
        if (lead.voters().size() < votersMin - (accidents.losesDisks() ? 1 : 0)) {
            String what = "placement: partition " + partition + " is left with " + lead.voters();
            // The future that reports a lead would swallow an exception.
            scheduler.after(0, () -> {
                throw new Violation(what);
            });
        }
    }

    private void restartPlaced(NodeUnderTest node) {
        accidents.note("peers.replicas=" + firstCount + " on " + node.name());
        settings.put(node.name(), firstCount);
        node.end(false);
        scheduler.after(chance.nanos(Scheduler.SECOND / 4), () -> cluster.boot(node));
    }

    private void act() {
        NodeUnderTest asked = chance.pick(cluster.nodes());
        if (isOver || !asked.isUp()) {
            return;
        }
        PlacementAgent agent = asked.up().orElseThrow().holdings().agent();
        if (chance.percent(50)) {
            int count = chance.pick(counts);
            votersMin = Math.min(votersMin, count);
            accidents.note("a rebalance to " + count + " at " + asked.name());
            agent.edit(view -> Planner.rebalance(view, count), isDone -> {});
        } else {
            String leaving = chance.pick(cluster.nodes()).name();
            accidents.note("the removal of " + leaving + " at " + asked.name());
            agent.edit(
                    view -> view.placement().nodesIn(State.ACTIVE).size() > ACTIVE_MIN
                            ? Planner.remove(view.placement(), leaving, view::isUsable)
                            : view.placement(),
                    isDone -> {});
        }
    }

    private void removed(NodeUnderTest node) {
        Up process = node.up().orElseThrow();
        scheduler.after(0, () -> {
            if (process.isRunning()) {
                accidents.note(node.name() + " has left, and comes again with an empty disk");
                node.end(false);
                node.wipe();
                scheduler.after(chance.nanos(Scheduler.SECOND), () -> cluster.boot(node));
            }
        });
    }
}
