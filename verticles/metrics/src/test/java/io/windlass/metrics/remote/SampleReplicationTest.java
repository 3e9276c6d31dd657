package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.Series;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SampleReplicationTest {
    private static final long START = 1_700_000_000_000L;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<Matcher> ALL =
            List.of(Matcher.of(Labels.METRIC, Matcher.Kind.NOT_EQUAL, ""));

    @TempDir Path directory;

    private final Map<String, Node> nodes = new TreeMap<>();
    private final List<SampleStores> killed = new ArrayList<>();
    private final Queue<Sent> sent = new ArrayDeque<>();
    private Random random = new Random(1);
    private double loss;
    private long now = START;

    private record Sent(String from, String to, byte[] message) {}

    private final class Node {
        private final SampleStores stores;
        private final SampleReplication copies;

        Node(String name) throws IOException {
            stores = new SampleStores(directory.resolve(name), 100, () -> now);
            List<String> others = NAMES.stream().filter(one -> !one.equals(name)).toList();
            copies = new SampleReplication(new Wire(name), others, stores, () -> now);
        }
    }

    /** Loses messages, and all of those for a node that is not there. */
    private final class Wire implements ReplicaLink {
        private final String from;

        Wire(String from) {
            this.from = from;
        }

        @Override
        public void open(Receiver receiver) {}

        @Override
        public void send(String node, List<byte[]> message) {
            if (isReachable(node) && random.nextDouble() >= loss) {
                ByteArrayOutputStream whole = new ByteArrayOutputStream();
                message.forEach(whole::writeBytes);
                sent.add(new Sent(from, node, whole.toByteArray()));
            }
        }

        @Override
        public boolean isReachable(String node) {
            return nodes.containsKey(node);
        }

        @Override
        public void close() {}
    }

    private void start(String name) throws IOException {
        nodes.put(name, new Node(name));
    }

    private void stop(String name) throws IOException {
        nodes.remove(name).stores.close();
    }

    /** Kills a node, which loses its unwritten samples. */
    private void kill(String name) {
        killed.add(nodes.remove(name).stores);
    }

    @AfterEach
    void close() throws IOException {
        for (Node node : nodes.values()) {
            node.stores.close();
        }
        for (SampleStores stores : killed) {
            stores.close();
        }
    }

    private void add(String name, int tenant, String host, long time) throws IOException {
        SampleBatch batch = nodes.get(name).stores.of(tenant).batch();
        batch.series(Labels.of(Labels.METRIC, "load", "host", host));
        batch.add(time, (double) (time % 1_000));
        nodes.get(name).stores.of(tenant).add(batch);
    }

    private void pass(int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            for (Node node : nodes.values()) {
                node.copies.turn();
            }
            while (!sent.isEmpty()) {
                Sent next = sent.remove();
                if (nodes.containsKey(next.to())) {
                    nodes.get(next.to()).copies.received(next.from(), next.message());
                }
            }
        }
    }

    private Map<Labels, String> samples(String name, int tenant) throws IOException {
        Map<Labels, String> all = new TreeMap<>();
        for (Series series :
                nodes.get(name)
                        .stores
                        .of(tenant)
                        .select(ALL, 0, Long.MAX_VALUE, new SampleBudget(1_000_000))) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < series.size(); i++) {
                text.append(series.time(i)).append('=').append(series.value(i)).append(' ');
            }
            all.put(series.labels(), text.toString());
        }
        return all;
    }

    @Test
    void aSampleIsOnAllNodesAMomentLater() throws IOException {
        for (String name : NAMES) {
            start(name);
        }
        pass(2);
        add("b", 7, "x", now);
        pass(1);

        assertEquals(1, samples("a", 7).size());
        assertEquals(samples("a", 7), samples("c", 7));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void whateverWasLostOrAwayAllNodesHaveTheSameInTheEnd(long seed) throws IOException {
        random = new Random(seed);
        loss = 0.01;
        for (String name : NAMES) {
            start(name);
        }
        for (int step = 0; step < 100; step++) {
            String name = NAMES.get(random.nextInt(3));
            if (!nodes.containsKey(name)) {
                start(name);
            } else if (random.nextInt(20) == 0 && nodes.size() == 3) {
                stop(name);
            } else {
                add(name, random.nextInt(2), "h" + random.nextInt(9), now - random.nextInt(60_000));
            }
            pass(random.nextInt(40));
        }
        loss = 0;
        for (String name : NAMES) {
            if (!nodes.containsKey(name)) {
                start(name);
            }
        }
        pass(60);

        for (int tenant = 0; tenant < 2; tenant++) {
            assertEquals(9, samples("a", tenant).size());
            assertEquals(samples("a", tenant), samples("b", tenant));
            assertEquals(samples("a", tenant), samples("c", tenant));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void theLastSampleOfAKilledNodeReachesAllIfItReachedOne(int secondsAway) throws IOException {
        // given a sample that only one other node has got
        for (String name : NAMES) {
            start(name);
        }
        pass(20);
        add("a", 0, "x", now);
        sent.removeIf(message -> message.to().equals("c"));
        // when the node that sent it is killed, and maybe comes back
        kill("a");
        pass(secondsAway);
        if (secondsAway == 0) {
            start("a");
        }
        pass(20);
        // then
        assertEquals(1, samples("b", 0).size());
        assertEquals(samples("b", 0), samples("c", 0));
    }

    @Test
    void aNodeWithoutDataGetsAllThatIsKept() throws IOException {
        start("a");
        for (int hour = 0; hour < 100; hour++) {
            add("a", 0, "x" + hour % 50, now - hour * 3_600_000L);
        }
        pass(5);
        start("b");
        pass(5);

        assertEquals(50, samples("b", 0).size());
        assertEquals(samples("a", 0), samples("b", 0));
    }
}
