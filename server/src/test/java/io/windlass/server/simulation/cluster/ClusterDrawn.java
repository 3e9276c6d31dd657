package io.windlass.server.simulation.cluster;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Scheduler;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The parameters of a cluster run, drawn from its seed.
 *
 * @param isSafety whether faults continue to the end, so that only safety is checked, not liveness
 * @param nodes the parameters of each node; most are the same for all
 * @param weather the latency and loss of the network
 * @param kinds the kinds of fault; a seed leaves some out (swarm testing)
 * @param confirmed the percentage of reads that must not be stale
 */
record ClusterDrawn(
        boolean isSafety, List<Drawn> nodes, Network.Weather weather, Set<AccidentKind> kinds, int confirmed) {
    private static final int DRIFT_MAX = 5_000;
    private static final int PARTITIONS_MAX = 4;

    static ClusterDrawn of(Chance chance, int size) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            names.add("n" + i);
        }
        boolean safety = chance.percent(20);
        Set<AccidentKind> kinds = EnumSet.noneOf(AccidentKind.class);
        for (AccidentKind kind : AccidentKind.values()) {
            if (chance.percent(50)) {
                kinds.add(kind);
            }
        }
        Network.Weather weather = new Network.Weather(
                chance.between(50, 3_000) * 1_000L,
                chance.between(1, 400) * Scheduler.MILLI,
                chance.percent(50) ? 0 : chance.between(1, 100));
        boolean exact = chance.percent(50);
        Drawn all = all(chance, names, kinds.isEmpty());
        List<Drawn> nodes = new ArrayList<>();
        for (String name : names) {
            nodes.add(all.on(name, exact ? 0 : chance.between(-DRIFT_MAX, DRIFT_MAX)));
        }
        return new ClusterDrawn(safety, nodes, weather, kinds, chance.between(0, 100));
    }

    /** A copy with {@code change} applied to the parameters of each node. */
    ClusterDrawn with(UnaryOperator<Drawn> change) {
        return new ClusterDrawn(isSafety, nodes.stream().map(change).toList(), weather, kinds, confirmed);
    }

    /** A copy with several partitions. */
    ClusterDrawn across() {
        return with(Drawn::across);
    }

    private static Drawn all(Chance chance, List<String> names, boolean calm) {
        int segment = (16 << 10) << chance.between(0, 3);
        int frame = segment >> chance.between(2, 3);
        LogSettings log = new LogSettings("partitions/1", 1, segment, frame, frame * chance.between(1, 4));
        Limits limits = new Limits(
                chance.between(8, 64),
                chance.between(1, 30),
                frame / 2,
                chance.between(1, 3),
                chance.between(1, 5) * Scheduler.SECOND,
                new Limits.State(segment / 4, chance.between(10, 200), Long.MAX_VALUE, new Limits.Ids(50, 20)));
        return new Drawn(
                chance.percent(70) ? 1 : chance.between(2, PARTITIONS_MAX),
                new RaftSettings(names.get(0), names, log, chance.between(3, 30)),
                limits,
                segment,
                chance.between(2, 4),
                chance.between(5, 30),
                chance.between(2, 6),
                chance.between(1, 400) * Scheduler.MILLI,
                chance.between(1, 1_000) * 1_000L,
                0,
                chance.between(3, 15) * Scheduler.SECOND,
                calm ? 0 : chance.between(1, 8),
                Set.of());
    }
}
