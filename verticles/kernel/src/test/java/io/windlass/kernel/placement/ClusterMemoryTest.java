package io.windlass.kernel.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sizes are in MB. The part money has the partitions up to 1,000, and live the others. Node a looks at the cluster. */
class ClusterMemoryTest {
    private static final long MB = 1_000_000;

    private final Map<String, NodeMemory> memories = new TreeMap<>();
    private final SortedMap<String, NodeReport> reports = new TreeMap<>();
    private final SortedMap<Integer, Assignment> places = new TreeMap<>();

    @Test
    void theFullestNodeWithAReplicaLimitsAPartition() {
        up("a", 1_000, Map.of(1, 50));
        up("b", 200, Map.of(1, 50));
        up("c", 500, Map.of(1, 50, 1_001, 400));
        up("d", 20, Map.of());
        place(1, "a b c", "a b c");
        place(1_001, "c", "c");
        assertEquals(new FreeMemory("c", 50 * MB), seen().elsewhere(1));
    }

    @Test
    void aNodeNeedsRoomForAReplicaBeforeItArrives() {
        up("a", 1_000, Map.of(1, 50));
        up("b", 80, Map.of());
        place(1, "a", "a b");
        assertEquals(new FreeMemory("b", 30 * MB), seen().elsewhere(1));
    }

    @Test
    void aNodeThatIsDownCountsWithThePresentSizeUntilItIsRemoved() {
        up("b", 100, Map.of(1, 50));
        reports.remove("b");
        place(1, "a b", "a b");
        for (int size : List.of(90, 20)) {
            up("a", 1_000, Map.of(1, size));
            assertEquals(new FreeMemory("b", (100 - size) * MB), seen().elsewhere(1));
        }
        place(1, "a b", "a");
        assertEquals(FreeMemory.UNLIMITED, seen().elsewhere(1));
    }

    @Test
    void withoutAPlacementTheMembersOfTheGroupCount() {
        up("a", 1_000, Map.of(1, 50));
        up("b", 100, Map.of());
        reports.remove("b");
        reports.get("a").leads().put(1, new Lead(1, List.of("a", "b"), new TreeMap<>(), new TreeSet<>()));
        assertEquals(new FreeMemory("b", 50 * MB), seen().elsewhere(1));
        reports.get("a").leads().put(1, new Lead(1, List.of("a"), new TreeMap<>(), new TreeSet<>()));
        assertEquals(FreeMemory.UNLIMITED, seen().elsewhere(1));
    }

    @Test
    void aNodeThatReportsNoMemoryHasOurBudget() {
        up("a", 100, Map.of(1, 20));
        up("c", 1_000, Map.of(2, 70));
        place(1, "a b", "a b");
        place(2, "b c", "b c");
        assertEquals(new FreeMemory("b", 10 * MB), seen().elsewhere(1));
    }

    @Test
    void aParentDoesNotCountBesideItsChildren() {
        up("a", 1_000, Map.of(4_001, 30, 4_002, 30));
        up("b", 100, Map.of(1, 60));
        assertEquals(new FreeMemory("b", 40 * MB), seen().elsewhere(4_001));
    }

    @Test
    void theExcessOfAnotherPartLeavesMoneyItsReserveAndItsChanges() {
        up("b", 100, Map.of());
        up("a", 1_000, Map.of(1, 4, 1_001, 500));
        assertEquals(6 * MB, seen().elsewhere(1).bytes());
        up("a", 1_000, Map.of(1, 40, 1_001, 500));
        assertEquals(0, seen().elsewhere(1).bytes());
        assertEquals(-440 * MB, seen().elsewhere(1_001).bytes());
    }

    @Test
    void theLargestReplicaOutsideMoneyStopsBeforeItIsLoaded() {
        up("a", 100, Map.of(1_001, 0));
        up("b", 1_000, Map.of(1, 70, 1_001, 45, 1_002, 10));
        assertEquals(List.of(1_001), stopped(1, 1_001, 1_002));
        assertTrue(seen().overrun(1_001).orElseThrow().contains("45.0 MB of memory, and node a has 40.0 MB left"));
        reports.remove("b");
        assertEquals(List.of(1_001), stopped(1, 1_001, 1_002));
    }

    @Test
    void anIncomingReplicaDisplacesNoVoter() {
        up("a", 100, Map.of(1_001, 80));
        up("b", 1_000, Map.of(1, 70, 1_001, 80));
        place(1, "b", "a b");
        place(1_001, "a b", "a b");
        assertEquals(List.of(1), stopped(1, 1_001));
    }

    @Test
    void dataThatFitsNowhereElseOpens() {
        up("a", 100, Map.of(1, 130));
        assertEquals(List.of(), stopped(1));
        up("b", 100, Map.of(1, 130));
        assertEquals(List.of(), stopped(1));
    }

    @Test
    void aMoveIsRefusedIfWritesWouldBe() {
        up("a", 90, Map.of(1, 45));
        up("b", 90, Map.of(2, 40));
        place(1, "a", "a");
        place(2, "b", "b");
        ClusterMemory before = seen();
        place(2, "b", "a");
        assertEquals(
                Optional.of("node a would need 85.0 MB of memory for money, and has room for 80.0 MB"),
                before.obstacle(placement()));
        assertEquals(Optional.empty(), seen().obstacle(placement()), "a forced removal may be repeated");
    }

    @Test
    void aFullNodeCanBeReplacedByAnEqualOne() {
        up("a", 90, Map.of(1, 85));
        up("b", 90, Map.of());
        place(1, "a", "a");
        ClusterMemory before = seen();
        place(1, "a", "b");
        assertEquals(Optional.empty(), before.obstacle(placement()));
    }

    @Test
    void nodesThatSwapReplicasNeedRoomForBoth() {
        up("a", 100, Map.of(1, 70));
        up("b", 100, Map.of(2, 70));
        place(1, "a", "a");
        place(2, "b", "b");
        ClusterMemory before = seen();
        place(1, "a", "b");
        place(2, "b", "a");
        assertTrue(before.obstacle(placement()).orElseThrow().contains("140.0 MB of memory during the moves"));
    }

    private List<Integer> stopped(Integer... partitions) {
        return Stream.of(partitions)
                .filter(one -> seen().overrun(one).isPresent())
                .toList();
    }

    /** Money has a tenth of the pool as its reserve, and the ceiling is a fifth above the pool. */
    private void up(String node, int pool, Map<Integer, Integer> sizes) {
        SortedMap<Integer, Long> bytes = new TreeMap<>();
        sizes.forEach((partition, size) -> bytes.put(partition, size * MB));
        SortedMap<Integer, Long> live = new TreeMap<>(bytes.subMap(1_001, 2_001));
        bytes.keySet().removeAll(live.keySet());
        long limit = pool * MB;
        List<NodeMemory.Part> parts = List.of(
                new NodeMemory.Part("money", limit / 10, limit, true, 0, bytes),
                new NodeMemory.Part("live", 0, limit, true, 0, live));
        Sink sink = new Sink(256);
        new NodeMemory(limit, limit / 5 * 6, parts).write(sink);
        memories.put(node, NodeMemory.read(new Source(sink.toBytes())));
        PlacementSettings settings = new PlacementSettings(node, "", "", "", List.of(), 0, 1, List.of());
        reports.put(
                node,
                new NodeReport(
                        settings,
                        5,
                        "",
                        0,
                        new TreeSet<>(sizes.keySet()),
                        new TreeSet<>(),
                        new TreeMap<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        false,
                        new TreeSet<>()));
    }

    private void place(int partition, String nodes, String target) {
        places.put(partition, new Assignment(List.of(nodes.split(" ", -1)), List.of(target.split(" ", -1)), false));
    }

    private Placement placement() {
        SortedMap<String, PlacedNode> nodes = new TreeMap<>();
        for (String node : List.of("a", "b", "c", "d")) {
            nodes.put(node, new PlacedNode("", "", nodes.size() + 1, PlacedNode.State.ACTIVE));
        }
        return places.isEmpty() ? Placement.NONE : new Placement(2, "", 1, nodes, new TreeMap<>(places));
    }

    private ClusterMemory seen() {
        return new ClusterMemory("a", new ClusterView(placement(), new TreeMap<>(reports)), memories);
    }
}
