package io.windlass.metrics.remote;

import io.windlass.edge.cluster.PeerCalls;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that replicate their samples over a wire and by a clock of the test. */
abstract class ThreeStores {
    static final long START = 1_700_000_000_000L;
    static final long HOUR = 3_600_000;
    static final byte PAGE = 3;
    static final List<String> NAMES = List.of("a", "b", "c");
    static final List<Matcher> ALL = List.of(Matcher.of(Labels.METRIC, Matcher.Kind.NOT_EQUAL, Confirmation.ACTING));

    @TempDir
    Path directory;

    final Map<String, Node> nodes = new TreeMap<>();
    final List<SampleStores> killed = new ArrayList<>();
    final Queue<Sent> sent = new ArrayDeque<>();
    Random random = new Random(1);
    List<String> placed = List.of();
    Predicate<Sent> isLost = message -> false;
    String cutOff = "";
    boolean isSplit;
    Optional<String> leader = Optional.empty();
    List<String> full = List.of();
    Map<String, Long> aheadMillis = Map.of();
    double loss;
    long now = START;

    record Sent(String from, String to, byte[] message) {}

    final class Node {
        final SampleStores stores;
        final SampleHolding holding;
        final SampleReplication copies;

        Node(String name) throws IOException {
            Path own = directory.resolve(name);
            List<String> others =
                    NAMES.stream().filter(one -> !one.equals(name)).toList();
            holding = new SampleHolding(
                    new ClusterPeers(
                            name,
                            others,
                            ReplicaLink.NONE,
                            PeerCalls.NONE,
                            () -> leader.filter(one -> !cutOff.equals(name) || !one.equals(name)),
                            () -> placed),
                    own);
            LongSupplier clock = () -> now + aheadMillis.getOrDefault(name, 0L);
            SampleRoom room = new SampleRoom(PartMemory.alone("series", Long.MAX_VALUE), () -> !full.contains(name));
            stores = new SampleStores(own, 100, clock, room);
            copies = new SampleReplication(new Wire(name), holding, stores, clock);
            copies.begin();
        }
    }

    /** Loses messages, and all of those for a node that is not there. */
    final class Wire implements ReplicaLink {
        final String from;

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
            return !isSplit && nodes.containsKey(node) && !cutOff.equals(node) && !cutOff.equals(from);
        }

        @Override
        public void close() {}
    }

    void start(String name) throws IOException {
        nodes.put(name, new Node(name));
    }

    void stop(String name) throws IOException {
        nodes.remove(name).stores.close();
    }

    /** Kills a node, which writes nothing more. */
    void kill(String name) {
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

    void add(String name, int tenant, String host, long time) throws IOException {
        SampleBatch batch = nodes.get(name).stores.of(tenant).batch();
        batch.series(Labels.of(Labels.METRIC, "load", "host", host));
        batch.add(time, (double) (time % 1_000));
        nodes.get(name).stores.of(tenant).add(batch);
    }

    void pass(int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            for (Node node : nodes.values()) {
                node.copies.turn();
            }
            while (!sent.isEmpty()) {
                Sent next = sent.remove();
                if (nodes.containsKey(next.to()) && !isLost.test(next)) {
                    nodes.get(next.to()).copies.received(next.from(), next.message());
                }
            }
        }
    }

    Map<Labels, String> samples(String name, int tenant) throws IOException {
        Map<Labels, String> all = new TreeMap<>();
        for (Series series :
                nodes.get(name).stores.of(tenant).select(ALL, 0, Long.MAX_VALUE, new SampleBudget(1_000_000))) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < series.size(); i++) {
                text.append(series.time(i)).append('=').append(series.value(i)).append(' ');
            }
            all.put(series.labels(), text.toString());
        }
        return all;
    }

    /** The raw samples that a node's samples and rollups stand for. */
    double count(String name, int tenant) throws IOException {
        return new Engine(nodes.get(name).stores.of(tenant))
                .instant("sum(count_over_time(load[900d]))", now, new SampleBudget(1_000_000))
                .series()
                .get(0)
                .value(0);
    }

    void startAll() throws IOException {
        for (String name : NAMES) {
            start(name);
        }
        pass(5);
    }

    /** Lets the nodes catch up, and write the winners of conflicts. */
    void settle() throws IOException {
        pass(60);
        for (Node node : nodes.values()) {
            node.stores.maintain();
        }
    }

    /** Lets a node write its head to blocks, and downsample them. */
    void compact(String name) throws IOException {
        now += HOUR;
        nodes.get(name).stores.maintain();
    }
}
