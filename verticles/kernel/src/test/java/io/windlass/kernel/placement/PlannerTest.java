package io.windlass.kernel.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.placement.PlacedNode.State;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final int REPLICAS = 3;

    @Test
    void threeNodesMoreTakeHalfOfTheReplicasAndLeaders() {
        Placement before = created(3, 0, numbers(12));
        Placement after = Planner.rebalance(withNodes(before, 6, 0), REPLICAS);
        assertEquals(List.of(6, 6, 6, 6, 6, 6), counts(after, REPLICAS));
        assertEquals(List.of(2, 2, 2, 2, 2, 2), counts(after, 1));
        assertEquals(18, moves(after));
    }

    @Test
    void childrenTakeThePlaceOfTheirParentForGood() {
        Placement before = withNodes(created(3, 0, numbers(1)), 6, 0);
        Placement split = Planner.complete(before, List.of(4_001, 4_002), node -> true);
        assertEquals(Set.of(4_001, 4_002), split.partitions().keySet());
        assertEquals(
                before.of(1).orElseThrow().nodes(),
                split.of(4_002).orElseThrow().nodes());
        assertEquals(split, Planner.complete(split, List.of(1), node -> true));
    }

    @Test
    void groupsOfOnePartitionDoNotStayOnTheSameNodes() {
        Placement before = created(3, 0, List.of(1, 1_001, 2_001, 3_001));
        Placement after = Planner.rebalance(withNodes(before, 6, 0), REPLICAS);
        assertEquals(List.of(2, 2, 2, 2, 2, 2), counts(after, REPLICAS));
    }

    @Seeds(100)
    void aGrownClusterIsEvenWithTheFewestMovesAndStaysSo(long seed) {
        Random random = new Random(seed);
        int old = 3 + random.nextInt(10);
        int nodes = old + 1 + random.nextInt(seed % 10 == 0 ? 64 - old : 5);
        int partitions = 1 + random.nextInt(60);
        Placement before = withNodes(created(old, 0, numbers(partitions)), nodes, 0);
        Placement after = Planner.rebalance(before, REPLICAS);
        int all = partitions * REPLICAS;
        List<Integer> had = counts(before, REPLICAS);
        int fewest = 0;
        for (int i = 0; i < nodes; i++) {
            int share = all / nodes + (i >= nodes - all % nodes ? 1 : 0);
            assertEquals(share, counts(after, REPLICAS).get(i));
            fewest += Math.max(0, had.get(i) - share);
        }
        assertEquals(fewest, moves(after));
        List<Integer> leaders = counts(after, 1);
        assertTrue(leaders.get(nodes - 1) <= Math.ceil((double) partitions / nodes) + 1, leaders::toString);
        assertEquals(after, Planner.rebalance(after, REPLICAS));
        assertEquals(after, Placement.decode(new Source(after.encode())));
    }

    @Seeds(100)
    void replicasStayInDifferentZonesAndARemovalMovesOnlyThoseOfItsNode(long seed) {
        Random random = new Random(seed);
        int zones = 3 + random.nextInt(2);
        int nodes = 2 * zones + random.nextInt(6);
        Placement zoneless = created(nodes, 0, numbers(1 + random.nextInt(30)));
        Placement before = arrived(Planner.rebalance(withNodes(zoneless, nodes, zones), REPLICAS));
        String leaving = "n" + (10 + random.nextInt(nodes));
        Placement after = Planner.remove(before, leaving, node -> true);
        assertEquals(
                before.partitions().values().stream()
                        .filter(place -> place.names(leaving))
                        .count(),
                moves(after));
        for (Assignment place : after.partitions().values()) {
            assertEquals(
                    REPLICAS,
                    place.target().stream()
                            .filter(node -> !node.equals(leaving))
                            .map(node -> after.nodes().get(node).zone())
                            .distinct()
                            .count());
        }
    }

    private static List<Integer> numbers(int count) {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    private static Placement created(int nodes, int zones, List<Integer> partitions) {
        return Planner.complete(
                withNodes(Placement.NONE.withReplicas(REPLICAS), nodes, zones), partitions, node -> true);
    }

    private static Placement withNodes(Placement placement, int count, int zones) {
        SortedMap<String, PlacedNode> nodes = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            nodes.put("n" + (10 + i), new PlacedNode(zones == 0 ? "" : "z" + i % zones, "", i + 1, State.ACTIVE));
        }
        return placement.with(nodes, placement.partitions());
    }

    private static Placement arrived(Placement placement) {
        SortedMap<Integer, Assignment> places = new TreeMap<>(placement.partitions());
        places.replaceAll((partition, place) -> place.on(place.target()));
        return placement.with(placement.nodes(), places);
    }

    /** Counts by node among the {@code first} nodes of each target, the lowest count first. */
    private static List<Integer> counts(Placement placement, int first) {
        List<String> all = placement.partitions().values().stream()
                .flatMap(place -> place.target().stream().limit(first))
                .toList();
        return placement.nodes().keySet().stream()
                .map(node -> Collections.frequency(all, node))
                .sorted()
                .toList();
    }

    private static long moves(Placement placement) {
        return placement.partitions().values().stream()
                .flatMap(place ->
                        place.target().stream().filter(node -> !place.nodes().contains(node)))
                .count();
    }
}
