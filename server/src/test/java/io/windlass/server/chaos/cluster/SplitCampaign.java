package io.windlass.server.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.Directories;
import io.windlass.server.chaos.Invocation;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Grows one node with one partition to five nodes with four, while clients run the flows of all systems. Each split
 * loses a node at one of its stages. Afterwards every flow must show its effect once, also when it is sent again.
 */
public final class SplitCampaign {
    private static final String USAGE = "usage: scripts/chaos split [--seed S]";
    private static final List<String> STAGES = List.of("requested", "draining", "forking");
    private static final int CLIENTS = 2;
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Cluster cluster;
    private final Random random;
    private final Consumer<String> say;
    private final Map<String, MainFlow> begun = new ConcurrentHashMap<>();
    private final List<String> stages = new ArrayList<>(STAGES);
    private volatile int nodes = 1;
    private volatile boolean isStopping;

    SplitCampaign(Cluster cluster, long seed, Consumer<String> say) {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.say = say;
        Collections.shuffle(stages, random);
    }

    /** Ends with an exception if anything is lost, doubled or left open. */
    public static void main(String[] arguments) throws IOException {
        long seed = Invocation.read(arguments, Map.of("--nodes", 1L), USAGE).get("--seed");
        Path directory = Files.createTempDirectory("windlass-split-");
        System.err.println("seed " + seed + "; a failure leaves the data and logs in " + directory);
        int flows;
        try (Cluster cluster = new Cluster(directory)) {
            flows = new SplitCampaign(cluster, seed, System.err::println).run();
        }
        Directories.delete(directory);
        System.out.printf("passed=true flows=%d seed=%d%n", flows, seed);
        System.exit(0);
    }

    /** Returns the number of flows. */
    int run() throws IOException {
        cluster.set("WINDLASS_LOG_SEGMENT_BYTES", "1048576");
        cluster.run("start", "--nodes", "1");
        Stream.of(MainFlow.values())
                .forEach(flow -> complete(
                        flow, "first-" + flow.name().toLowerCase(Locale.ROOT).replace('_', '-')));
        List<CompletableFuture<Void>> clients = IntStream.range(0, CLIENTS)
                .mapToObj(client -> CompletableFuture.runAsync(() -> load(client), task -> new Thread(task).start()))
                .toList();
        try {
            split("money", 2);
            add();
            split("live", 2);
            split("money", 4);
            add();
            split("live", 4);
            say.accept(cluster.run("rebalance"));
        } finally {
            isStopping = true;
        }
        clients.forEach(CompletableFuture::join);
        audit();
        return begun.size();
    }

    private void load(int client) {
        List<MainFlow> flows = Stream.of(MainFlow.values())
                .filter(flow -> flow != MainFlow.METRICS && flow != MainFlow.WEBHOOKS)
                .toList();
        for (int turn = client; !isStopping; turn++) {
            complete(flows.get(turn % flows.size()), "c" + client + "x" + turn + "x");
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Sends a flow to one node after the other, until it has its answers. */
    private void complete(MainFlow flow, String id) {
        begun.put(id, flow);
        AtomicInteger turn = new AtomicInteger(Math.floorMod(id.hashCode(), nodes));
        Await.until(() -> {
            try {
                flow.runToEnd(cluster.client(1 + turn.getAndIncrement() % nodes), id);
                return true;
            } catch (AssertionError failure) {
                if (failure.getCause() instanceof IOException) {
                    return false;
                }
                throw failure;
            }
        });
    }

    private void add() throws IOException {
        cluster.set("WINDLASS_PEERS_REPLICAS", "3");
        int count = nodes + 2;
        say.accept(cluster.run("add", "--nodes", "2"));
        nodes = count;
        say.accept(cluster.run("rebalance"));
    }

    private void split(String group, int count) throws IOException {
        Collections.rotate(stages, 1);
        String stage = stages.get(0);
        int victim = 1 + random.nextInt(nodes);
        Client node = cluster.client(victim);
        Await.until(() -> Splits.request(node, group, count), got -> got.status() != 503)
                .expect(202);
        String reached = Await.until(
                () -> node.get("/v1/cluster").at("/splits/0/state"),
                now -> now.isEmpty() || STAGES.indexOf(now) >= STAGES.indexOf(stage));
        ProcessHandle.of(cluster.pid(victim)).orElseThrow().destroyForcibly();
        say.accept(group + " splits into " + count + "; node " + victim + " is killed in the state '" + reached + "'");
        cluster.run("restart", Integer.toString(victim));
        IntStream.rangeClosed(1, nodes).forEach(one -> Splits.await(cluster.client(one), group, count));
    }

    private void audit() throws IOException {
        say.accept(begun.size() + " flows are checked, sent again, and checked again");
        begun.forEach((id, flow) -> {
            Client node = cluster.client(1 + random.nextInt(nodes));
            flow.awaitEffect(node, id);
            flow.runToEnd(node, id);
            flow.awaitEffect(node, id);
        });
        Await.untilAsserted(() -> {
            cluster.client(1).get("/v1/audit/in-transit").expect(200).has("/total", "0");
            cluster.client(1)
                    .get("/v1/audit/trial-balance")
                    .expect(200)
                    .has("/balanced", "true")
                    .has("/totals/0/in_transit", "0.00");
        });
        for (int node = 1; node <= nodes; node++) {
            assertEquals(
                    List.of(),
                    Files.readAllLines(cluster.data(node).resolveSibling(node + ".log")).stream()
                            .filter(NodeBugs::isReportedIn)
                            .toList());
        }
    }
}
