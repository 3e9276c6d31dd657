package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.BoardStreams;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of 0.5.0 with one replica of each partition, so that old and new nodes relay to each other. */
@Tag("release")
@Tag("upgrades")
class PlacedUpgradeIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final List<String> LISTS = List.of(
            "accounts",
            "events",
            "transfers",
            "holds",
            "payments",
            "sellers",
            "hotels",
            "users",
            "leaderboards",
            "topics",
            "audit/journal",
            "audit/trial-balance");

    private final Map<Integer, RunningServer> running = new TreeMap<>();
    private final List<Integer> ports =
            NODES.stream().map(node -> Launch.freePort()).toList();
    private final String peers =
            NODES.stream().map(node -> node + "=127.0.0.1:" + Launch.freePort()).collect(Collectors.joining(","));

    private int livePartitions = 3;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        running.values().forEach(RunningServer::kill);
    }

    @Test
    void everyNodeServesEverythingAtEachStep() throws IOException {
        start(Release.FORMAT_5);
        runFlows(1, "old");
        upgrade();
    }

    @Test
    void theFirstNewNodeRaisesAClusterThatHasStayedAtFormat4() throws IOException {
        start(Release.FORMAT_4);
        NODES.forEach(one -> awaitFormat(one, 4));
        running.values().forEach(server -> assertEquals(0, server.terminate()));
        start(Release.FORMAT_5);
        runFlows(1, "old");
        awaitFormat(1, 4);
        // Until the raise, this node cannot read what the others relay, and logs so.
        restartOnThisBuild(1);
        upgrade();
    }

    @Test
    void streamsOfFormat4GoOnAfterTheFirstSplit() throws IOException {
        livePartitions = 1;
        start(Release.FORMAT_4);
        NODES.forEach(one -> awaitFormat(one, 4));
        running.values().forEach(RunningServer::kill);
        for (int node : NODES) {
            running.put(node, launch(node).start());
        }
        running.values().forEach(RunningServer::awaitReady);
        Map<String, List<String>> heard = new TreeMap<>();
        for (int half = 0; half < 2; half++) {
            String id = Slots.idIn(0, half, 2);
            Await.until(() -> client(1)
                            .post("/v1/leaderboards", "{\"id\":\"" + id + "\"}")
                            .status()
                    <= 201);
            heard.put(id, BoardStreams.watch(client(1), id));
        }

        Await.untilAsserted(() -> client(1).post("/v1/cluster/format", "").has("/format", "" + FormatFeature.NEWEST));
        Splits.split(client(1), "live", 2);

        heard.forEach((id, texts) -> {
            Await.until(() -> client(2)
                            .post("/v1/leaderboards/" + id + "/scores", "{\"user\":\"ann\",\"score\":7}")
                            .status()
                    == 200);
            Await.until(() -> String.join("", texts).contains("ann"));
        });
    }

    private void start(Release release) throws IOException {
        Path released = release.checkout();
        for (int node : NODES) {
            running.put(node, launch(node).from(released).start());
        }
        running.values().forEach(RunningServer::awaitReady);
    }

    private void upgrade() throws IOException {

        for (int node : NODES) {
            restartOnThisBuild(node);
            NODES.forEach(one -> read(one, "old"));
            if (node < NODES.size()) {
                runFlows(2, "mixed" + node);
                String backup = directory.resolve("backup" + node).toString();
                VerbRun.of("backup", "--data", launch(2).data().toString(), "--to", backup)
                        .done();
            }
            if (node == 2) {
                Splits.split(client(1), "live", 6);
                client(1).get("/v1/info").has("/format", "5");
            }
        }

        Await.untilAsserted(() -> client(1).post("/v1/cluster/format", "").has("/format", "" + FormatFeature.NEWEST));
        NODES.forEach(one -> read(one, "mixed2"));
    }

    private void restartOnThisBuild(int node) throws IOException {
        assertEquals(0, running.get(node).terminate());
        running.put(node, launch(node).startReady());
        NODES.forEach(one -> awaitFormat(one, 5));
    }

    private void awaitFormat(int node, int format) {
        Await.untilAsserted(() -> client(node).get("/v1/info").has("/format", "" + format));
    }

    private void runFlows(int node, String run) {
        for (MainFlow flow : MainFlow.values()) {
            flow.runToEnd(client(node), run + flow.name().toLowerCase(Locale.ROOT));
        }
    }

    private void read(int node, String run) {
        Client http = client(node);
        for (MainFlow flow : MainFlow.values()) {
            flow.awaitEffect(http, run + flow.name().toLowerCase(Locale.ROOT));
        }
        LISTS.forEach(list -> http.get("/v1/" + list).expect(200));
        Await.untilAsserted(() -> http.get("/api/v1/query?query=count(up%7Bjob=%22windlass%22%7D)")
                .has("/data/result/0/value/1", "3"));
        running.forEach((number, server) -> assertEquals(
                List.of(),
                server.stderr()
                        .lines()
                        .filter(line -> line.contains("cannot be read"))
                        .toList(),
                "node " + number));
    }

    private Client client(int node) {
        return new Client(URI.create("http://127.0.0.1:" + ports.get(node - 1))).plain();
    }

    private Launch launch(int node) {
        return Launch.on(directory.resolve("node-" + node))
                .asProcess()
                .with("node.id=" + node)
                .with("http.port=" + ports.get(node - 1))
                .with("peers.nodes=" + peers)
                .with("peers.replicas=1")
                .with("groups.money.partitions=4")
                .with("groups.live.partitions=" + livePartitions)
                .with("groups.queue.partitions=3");
    }
}
