package io.windlass.kernel.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final int QUEUE = 2_001;

    private final SortedMap<String, NodeReport> reports = new TreeMap<>();

    @Test
    void aReplicaThatCallsItselfSoundIsMissingIfItsLeaderSaysSo() {
        NODES.forEach(node -> report(node, Map.of()));
        report("a", Map.of(1, new Lead(1, NODES, new TreeMap<>(), new TreeSet<>(List.of("b")))));

        assertEquals(List.of("b"), view().missing(1, NODES));
        assertFalse(view().canRebuild(1, "c"));
        assertTrue(view().canRebuild(1, "b"));
    }

    @Test
    void aPartitionIsDownOnlyIfMostNodesKnowNoLeader() {
        report("a", Map.of());
        assertFalse(view().isDown(1));
        report("b", Map.of(), 1);
        assertFalse(view().isDown(1));
        report("b", Map.of());
        assertTrue(view().isDown(1));
    }

    @Test
    void aPartitionThatIsSwitchedOffIsUnderReplicatedWhileANodeLacksItsFiles() {
        NODES.forEach(node -> reportSwitchedOff(node));
        assertEquals(0, view().underReplicated(List.of(), NODES));
        reportSwitchedOff("a", QUEUE);
        assertEquals(List.of(1L, 1L), underReplicatedWithoutAndWithPlacement());
        NODES.forEach(node -> reportSwitchedOff(node, QUEUE));
        assertEquals(List.of(0L, 0L), underReplicatedWithoutAndWithPlacement());
    }

    private List<Long> underReplicatedWithoutAndWithPlacement() {
        var everywhere = new TreeMap<>(Map.of(QUEUE, new Assignment(NODES, NODES, false)));
        var placed = new ClusterView(new Placement(1, "", 3, new TreeMap<>(), everywhere), reports);
        return List.of(view().underReplicated(List.of(), NODES), placed.underReplicated(List.of(), NODES));
    }

    private void reportSwitchedOff(String node, Integer... files) {
        var settings = new PlacementSettings(node, "", "", "", NODES, 0, 1, List.of(QUEUE));
        var held = new TreeSet<>(List.of(files));
        var none = new TreeSet<Integer>();
        reports.put(node, new NodeReport(settings, 5, "", 0, held, none, new TreeMap<>(), held, none, false, none));
    }

    private ClusterView view() {
        return new ClusterView(Placement.NONE, reports);
    }

    private void report(String node, Map<Integer, Lead> leads, Integer... led) {
        var settings = new PlacementSettings(node, "", "", "", NODES, 0, 1, List.of());
        var held = new TreeSet<>(List.of(1));
        var none = new TreeSet<Integer>();
        var known = new TreeSet<>(List.of(led));
        Sink sink = new Sink(256);
        new NodeReport(settings, 5, "", 0, held, none, new TreeMap<>(leads), none, none, false, known).write(sink);
        reports.put(node, NodeReport.read(new Source(sink.toBytes())));
    }
}
