package io.windlass.kernel.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SharedLeadTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void partitionsFollowTheLowestUntilANodeReportsThatTheirGroupKeepsItBusy() {
        assertEquals(4001, withBusy(1001).followed(4003));
        assertEquals(4003, withBusy(4002).followed(4003));
    }

    @Test
    void theOtherNodesLearnThatANodeRests() {
        assertEquals(
                List.of("a"), NODES.stream().filter(withBusy(4002)::isResting).toList());
    }

    private static SharedLead withBusy(int partition) {
        var settings = new PlacementSettings("a", "", "", "", NODES, 0, 1, List.of());
        var held = new TreeSet<>(List.of(partition));
        Sink sink = new Sink(256);
        new NodeReport(settings, 5, "", 0, held, new TreeSet<>(), new TreeMap<>(), new TreeSet<>(), held, true, held)
                .write(sink);
        NodeReport received = NodeReport.read(new Source(sink.toBytes()));
        return new SharedLead(new ClusterView(Placement.NONE, new TreeMap<>(Map.of("a", received))), NODES);
    }
}
