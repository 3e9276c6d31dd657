package io.windlass.server.chaos.year;

import static io.windlass.server.production.ProductionCluster.NODES;
import static io.windlass.server.production.ProductionCluster.OPERATOR;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.Directories;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.LeaderTimeout;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.WallClock;
import io.windlass.server.production.ProductionCluster;
import io.windlass.server.released.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The nodes of the business, in the production profile and on the shifted clock. It begins as one node of 0.4.0. */
final class Deployment implements AutoCloseable {
    static final int SNAPSHOT_EVENTS = 2_000;
    private static final int HOT_IDS = 1_024;

    /** Small files and caches, so that a small business fills them many times. */
    private static final List<String> SETTINGS = List.of(
            "log.segment.bytes=1048576",
            "snapshot.events=" + SNAPSHOT_EVENTS,
            "ids.hot=" + HOT_IDS,
            "ids.sealed=" + HOT_IDS,
            "log.archive.days=7",
            "groups.live.days=30",
            "groups.money.partitions=1",
            "reconciliation.time=02:30",
            "outbound.networks=127.0.0.1");

    private static final List<String> ALONE =
            List.of("peers.nodes=", "peers.tls.certificate=", "peers.tls.key=", "peers.tls.authority=");
    private static final List<String> TOGETHER = List.of("peers.timeout.millis=" + LeaderTimeout.MILLIS);

    private static final Duration START = Duration.ofMinutes(5);
    private static final Pattern ERROR = Pattern.compile(" ERROR |\\ba bug\\b");

    private final Path directory;
    private final ProductionCluster cluster;
    private final WallClock clock = WallClock.at(Instant.now());
    private final Map<Integer, RunningServer> running = new TreeMap<>();
    private final Set<String> errors = new TreeSet<>();
    private volatile List<Integer> members = List.of(1);

    Deployment(Path directory) throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.cluster = new ProductionCluster(directory);
    }

    ProductionCluster cluster() {
        return cluster;
    }

    RunningServer process(int node) {
        return running.get(node);
    }

    /** A client of each node, also of one that is down. */
    List<Client> clients(String key) {
        return members.stream().map(node -> cluster.client(node, key).plain()).toList();
    }

    /** Moves the clock, and confirms the new time on every running node. */
    void advanceTo(Instant time) throws IOException {
        clock.set(time);
        for (int node : running.keySet()) {
            keepLog(node);
            Client operator = cluster.client(node, OPERATOR).plain();
            Await.untilAsserted(() -> {
                Got now = operator.get("/api/v1/query?query=time()");
                assertTrue(now.json().at("/data/result/0").asLong() >= time.getEpochSecond(), now::body);
            });
            // The release has no such route, and takes each step.
            Await.untilAsserted(() -> {
                Got confirmed = operator.post("/v1/cluster/clock", "");
                assertTrue(Set.of(200, 404).contains(confirmed.status()), confirmed::body);
            });
        }
    }

    void startRelease() throws IOException {
        Path checkout = Release.FORMAT_4.checkout();
        running.put(
                1,
                cluster.begin(1, launch -> configure(launch).from(checkout).withVariable("BUILT_TARGET=target-run")));
        running.get(1).awaitReady();
    }

    void upgrade() throws IOException {
        stop(1);
        // 0.4.0 logs an error if a clean stop interrupts its work on samples.
        errors.removeIf(line -> line.matches(".*StoreRun.*(ClosedByInterruptException|the node is stopping)"));
        start();
    }

    /** Gives the settings of a cluster to the nodes that start from now on. */
    void addPeers() {
        members = NODES;
    }

    /** Starts this build on each node that is down, and waits until all are ready. */
    void start() throws IOException {
        for (int node : members) {
            if (!running.containsKey(node)) {
                running.put(node, cluster.begin(node, this::configure));
            }
        }
        for (RunningServer process : running.values()) {
            Await.atMost(START, process::isReady, isReady -> isReady);
            process.awaitReady();
        }
    }

    void stop(int node) throws IOException {
        cluster.stop(node);
        kill(node);
    }

    void kill(int node) throws IOException {
        running.get(node).kill();
        keepLog(node);
        running.remove(node);
    }

    void loseDisk(int node) throws IOException {
        kill(node);
        Directories.delete(data(node));
    }

    void backUp(int node) throws Exception {
        BackupProcess.run(
                        onTheClock(),
                        "--data",
                        data(node).toString(),
                        "--to",
                        backups(),
                        "--incremental",
                        "--keep",
                        "1")
                .done();
    }

    void restore(int node) throws Exception {
        BackupProcess.run(
                        "restore",
                        onTheClock(),
                        "--from",
                        backups(),
                        "--data",
                        data(node).toString())
                .done();
    }

    /** The errors that any process has logged so far. */
    Set<String> errors() throws IOException {
        for (int node : running.keySet()) {
            keepLog(node);
        }
        return errors;
    }

    @Override
    public void close() throws IOException {
        for (int node : List.copyOf(running.keySet())) {
            kill(node);
        }
    }

    /** The beginning of a command line whose program sees the clock. */
    private List<String> onTheClock() {
        List<String> prefix = new ArrayList<>(List.of("env"));
        clock.variables().forEach((name, value) -> prefix.add(name + "=" + value));
        return prefix;
    }

    private Launch configure(Launch production) {
        // Linux divides a busy machine among sessions.
        Launch launch = production.at(clock).under("env", "JDK_JAVA_OPTIONS=-Xmx1g", "setsid");
        for (String setting : SETTINGS) {
            launch = launch.with(setting);
        }
        for (String setting : members.size() == 1 ? ALONE : TOGETHER) {
            launch = launch.with(setting);
        }
        return launch;
    }

    /** Writes what a node's process has logged so far. */
    private void keepLog(int node) throws IOException {
        RunningServer process = running.get(node);
        Files.writeString(directory.resolve("node-" + node + "-" + process.pid() + ".log"), process.stderr());
        process.stderr().lines().filter(ERROR.asPredicate()).forEach(errors::add);
    }

    private Path data(int node) {
        return directory.resolve("node-" + node);
    }

    private String backups() {
        return directory.resolve("backups").toString();
    }
}
