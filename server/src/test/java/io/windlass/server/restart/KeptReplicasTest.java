package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.ByteArrayOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three replicas, each with kept files of its own, which they copy from each other. */
class KeptReplicasTest {
    private static final List<String> NODES = List.of("1", "2", "3");
    private static final Limits.State KEEPS_ALL = new Limits.State(1L << 40, 20, 1L << 40, new Limits.Ids(50, 20));

    private final VirtualTime time = new VirtualTime();
    private final Map<String, SimulatedDisk> disks = new TreeMap<>();
    private final Map<String, Machine> machines = new TreeMap<>();
    private final Map<String, ReplicaLink.Receiver> receivers = new TreeMap<>();
    private final Set<String> cut = new HashSet<>();
    private String leader;
    private String near;
    private String far;

    @BeforeEach
    void found() {
        for (String node : NODES) {
            disks.put(node, new SimulatedDisk(new Random(node.hashCode())::nextLong));
            start(node, TwoTopics.THINS);
        }
        TwoTopics.rest(time);
        leader = NODES.stream()
                .filter(node -> machines.get(node)
                        .call("PUT /v1/topics/{topic}", "topic", "first")
                        .isAccepted())
                .findFirst()
                .orElseThrow();
        List<String> others =
                NODES.stream().filter(node -> !node.equals(leader)).toList();
        near = others.get(0);
        far = others.get(1);
    }

    @Test
    void aNodeThatWasAwayGetsTheKeptFilesWithTheSnapshot() {
        cut.add(far);
        sendAndDelete();
        cut.clear();
        time.until(machines.get(far)::hasFailed);
        assertTrue(machines.get(far).note("failed").orElseThrow().contains("copied the state"));

        start(far, TwoTopics.THINS);
        TwoTopics.rest(time);

        TwoTopics.assertWhole(machines.get(far));
        TwoTopics.assertFreed(disks.get(far));
        assertEquals(
                machines.get(leader).partition().digest(),
                machines.get(far).partition().digest());
    }

    @Test
    void aReadWaitsForTheRepairFromANodeWhoseCopyIsSound() {
        sendAndDelete();
        TwoTopics.assertWhole(machines.get(leader));
        for (String path : TwoTopics.kept(disks.get(leader))) {
            disks.get(leader).flip(path, 200, 1);
            disks.get(near).flip(path, 300, 1);

            TwoTopics.assertWhole(machines.get(leader));

            assertEquals(Set.of(), disks.get(leader).damaged());
        }
    }

    @Test
    void theScrubRepairsFromANodeThatHasTheEventsInItsLog() {
        start(far, KEEPS_ALL);
        sendAndDelete();
        cut.add(leader);
        List<String> kept = TwoTopics.kept(disks.get(near));
        start(near, TwoTopics.SCRUBS);
        disks.get(near).lose(kept.get(0));
        kept.stream().skip(1).forEach(path -> disks.get(near).flip(path, 200, 1));

        time.until(() -> disks.get(near).damaged().isEmpty());

        assertEquals(List.of(), TwoTopics.kept(disks.get(far)));
        cut.add(far);
        TwoTopics.assertWhole(machines.get(near));
    }

    @Test
    void aFileThatNoNodeCanSendStaysAsItIs() {
        sendAndDelete();
        String path = TwoTopics.kept(disks.get(leader)).get(0);
        NODES.forEach(node -> disks.get(node).flip(path, 200, 1));

        assertFalse(TwoTopics.read(machines.get(leader), "orders").isAccepted());

        assertEquals(Set.of(path), disks.get(leader).damaged());
        disks.get(leader).repair(path);
        TwoTopics.assertWhole(machines.get(leader));
    }

    private void sendAndDelete() {
        TwoTopics.send(machines.get(leader));
        TwoTopics.deleteClicks(machines.get(leader));
        TwoTopics.rest(time);
        TwoTopics.assertFreed(disks.get(leader));
    }

    private void start(String node, Limits.State state) {
        Machine before = machines.get(node);
        if (before != null && !before.hasFailed()) {
            boolean[] isStopped = {false};
            before.partition().stop(() -> isStopped[0] = true);
            time.until(() -> isStopped[0]);
        }
        time.settle();
        disks.get(node).kill();
        disks.get(node).restart();
        machines.put(node, TwoTopics.machine(disks.get(node), state).join(time, new Wire(node), node, NODES));
    }

    /** The link of one node. */
    private final class Wire implements ReplicaLink {
        private final String from;

        Wire(String from) {
            this.from = from;
        }

        @Override
        public void open(Receiver receiver) {
            receivers.put(from, receiver);
        }

        @Override
        public void send(String node, List<byte[]> message) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            message.forEach(all::writeBytes);
            time.schedule(
                    () -> {
                        if (isReachable(node)) {
                            receivers.get(node).received(from, all.toByteArray());
                        }
                    },
                    100_000);
        }

        @Override
        public boolean isReachable(String node) {
            return receivers.containsKey(node) && !cut.contains(node) && !cut.contains(from);
        }

        @Override
        public void close() {
            receivers.remove(from);
        }
    }
}
