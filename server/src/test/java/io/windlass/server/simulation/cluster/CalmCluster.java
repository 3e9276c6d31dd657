package io.windlass.server.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Caller;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.wallet.Crossings;
import io.windlass.server.simulation.wallet.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Three simulated nodes with the features of money, the default limits and no faults. Every run is the same. */
public final class CalmCluster {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int SEGMENT_BYTES = 2 << 20;
    private static final int FRAME_BYTES = 256 << 10;
    private static final int SNAPSHOT_INTERVAL = 10_000;
    private static final long DELAY_NANOS = 200_000;

    private final Scheduler scheduler = new Scheduler();
    private final Chance chance = new Chance(1);
    private final Crossings crossings = new Crossings();
    private final int partitions;
    private final Lending lending;
    private final Cluster cluster;

    /** Starts the nodes, and runs them until every partition has a leader. */
    public CalmCluster(int partitions, Lending ports) {
        this.partitions = partitions;
        this.lending = SameFeatures.ofMoney(ports);
        SharedChanges shared = new SharedChanges();
        List<Ledger> ledgers = IntStream.rangeClosed(1, partitions)
                .mapToObj(number -> new Ledger(number, shared, crossings))
                .toList();
        Network.Weather weather = new Network.Weather(DELAY_NANOS, DELAY_NANOS, 0);
        ClusterDrawn drawn =
                new ClusterDrawn(false, NODES.stream().map(this::node).toList(), weather, Set.of(), 0);
        this.cluster = new Cluster(scheduler, chance.fork(), drawn, lending, ledgers, new Trace(scheduler));
        cluster.nodes().forEach(NodeUnderTest::boot);
        until(cluster::isAlike);
    }

    /** Makes calls of the wallet at the leaders, so many at a time, until every replica has all their events. */
    public void run(List<Call> calls, int clients) {
        List<Answer> answers = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            int sent = i;
            until(() -> sent - answers.size() < clients);
            new Caller(scheduler, chance, cluster, partitions)
                    .askUpgraded(lending.features().get(0), calls.get(i), answers::add);
        }
        until(() -> answers.size() == calls.size() && crossings.areOver() && cluster.isAlike());
        answers.forEach(answer -> assertTrue(answer instanceof Answer.Accepted, answer::toString));
    }

    /** Slows down a follower of the first partition, so that frames commit before it is sent them. */
    public void slowOneFollower() {
        cluster.nodes().stream()
                .filter(node -> !node.up().orElseThrow().life(0).leads())
                .findFirst()
                .orElseThrow()
                .pace()
                .slow(10, 60 * Scheduler.SECOND);
    }

    /** Lets simulated time pass. */
    public void idle(int seconds) {
        long end = scheduler.now() + seconds * Scheduler.SECOND;
        scheduler.at(end, () -> {});
        until(() -> scheduler.now() >= end);
    }

    /** The Raft messages of all nodes so far. */
    public long messages() {
        return cluster.network().sent();
    }

    private void until(BooleanSupplier isDone) {
        long end = scheduler.now() + 60 * Scheduler.SECOND;
        while (!isDone.getAsBoolean()) {
            scheduler.step();
            assertTrue(scheduler.now() < end, "the cluster makes no progress");
        }
    }

    private Drawn node(String name) {
        LogSettings log = new LogSettings("partitions/1", 1, SEGMENT_BYTES, FRAME_BYTES, 4 * FRAME_BYTES);
        RaftSettings raft = new RaftSettings(name, NODES, log, SNAPSHOT_INTERVAL);
        return new Drawn(partitions, raft, Limits.DEFAULT, SEGMENT_BYTES, 0, 0, 0, 0, DELAY_NANOS, 0, 0, 0, Set.of());
    }
}
