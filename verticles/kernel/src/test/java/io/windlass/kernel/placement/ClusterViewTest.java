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
