package io.windlass.kernel.placement;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.ReplicaLink;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The messages between agents. Any of them may be lost, and is sent again.
 *
 * <pre>
 *   1 | report      to all, after a change and twice a second; the node's memory follows it, except from 0.4.0
 *   2               to a node that has reported a newer placement, which answers
 *   3 | placement   a committed one
 *   4 | placement   a proposal, to the leader of the placement
 * </pre>
 *
 * <p>Used on the agent's loop.
 */
final class Gossip {
    private static final int REPORT = 1;
    private static final int FETCH = 2;
    private static final int COMMITTED = 3;
    private static final int PROPOSED = 4;
    private static final long REPEAT_NANOS = 500_000_000L;
    private static final long FETCH_NANOS = 50_000_000L;

    private final PlacementSettings settings;
    private final ReplicaLink link;
    private final Clock clock;
    private final Receiver receiver;
    private final SortedMap<String, NodeReport> reports = new TreeMap<>();
    private final SortedMap<String, NodeMemory> memories = new TreeMap<>();
    private long reportedNanos;
    private long fetchedNanos;

    /** The agent. */
    interface Receiver {
        Placement placement();

        void committed(Placement placement);

        void proposed(Placement placement);

        /** A report differs from the one before. */
        void changed();
    }

    Gossip(PlacementSettings settings, ReplicaLink link, Clock clock, Receiver receiver) {
        this.settings = settings;
        this.link = link;
        this.clock = clock;
        this.receiver = receiver;
        this.fetchedNanos = clock.monotonicNanos() - FETCH_NANOS;
    }

    /** Sends this node's report if that is due; returns the reports of the nodes that are up. */
    SortedMap<String, NodeReport> exchange(NodeReport own, NodeMemory memory) {
        memories.keySet().retainAll(own.settings().nodes());
        memories.put(settings.node(), memory);
        long now = clock.monotonicNanos();
        if (!own.equals(reports.put(settings.node(), own)) || now - reportedNanos >= REPEAT_NANOS) {
            reportedNanos = now;
            Sink sink = new Sink(256).u8(REPORT);
            own.write(sink);
            memory.write(sink);
            List<byte[]> message = List.of(sink.toBytes());
            sendToAll(message);
        }
        reports.keySet().removeIf(node -> !node.equals(settings.node()) && !link.isReachable(node));
        for (Map.Entry<String, NodeReport> other : reports.entrySet()) {
            if (other.getValue().placement() > own.placement() && now - fetchedNanos >= FETCH_NANOS) {
                fetchedNanos = now;
                link.send(other.getKey(), List.of(new byte[] {FETCH}));
            }
        }
        return new TreeMap<>(reports);
    }

    /** The memory that each node has reported last, even if it is down now. */
    Map<String, NodeMemory> memories() {
        return memories;
    }

    void propose(String leader, Placement next) {
        if (leader.equals(settings.node())) {
            receiver.proposed(next);
        } else {
            link.send(leader, List.of(new byte[] {PROPOSED}, next.encode()));
        }
    }

    /** Tells all nodes of a placement that this one has decided. */
    void announce(Placement placement) {
        sendToAll(List.of(new byte[] {COMMITTED}, placement.encode()));
    }

    private void sendToAll(List<byte[]> message) {
        reports.get(settings.node()).settings().nodes().stream()
                .filter(link::isReachable)
                .forEach(node -> link.send(node, message));
    }

    void received(String node, byte[] message) {
        Source source = new Source(message);
        switch (source.u8()) {
            case REPORT -> {
                NodeReport report = NodeReport.read(source);
                if (source.remaining() > 0) {
                    memories.put(node, NodeMemory.read(source));
                } else {
                    memories.remove(node);
                }
                if (!report.equals(reports.put(node, report))) {
                    receiver.changed();
                }
            }
            case FETCH ->
                link.send(
                        node,
                        List.of(new byte[] {COMMITTED}, receiver.placement().encode()));
            case COMMITTED -> receiver.committed(Placement.decode(source));
            case PROPOSED -> receiver.proposed(Placement.decode(source));
            default -> {
                // A message of a later version.
            }
        }
    }
}
