package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters in which one node has less memory than the others. */
@Tag("release")
@Tag("moves")
class UnequalNodesIT {
    private static final String ACCOUNT =
            "{\"currency\":\"USD\",\"metadata\":{\"a\":\"%s\",\"b\":\"%<s\",\"c\":\"%<s\"}}"
                    .formatted("n".repeat(1_000));

    @TempDir
    private Path directory;

    @Test
    void aSmallNodeLimitsWritesWhileItIsDownAndGetsNoReplicaThatItCannotHold() throws IOException {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_SYSTEMS", "wallet");
            cluster.set("WINDLASS_PEERS_REPLICAS", "3");
            cluster.set("WINDLASS_GROUPS_MONEY_PARTITIONS", "2");
            cluster.run("start");
            cluster.set("WINDLASS_MEMORY_TABLES", "4000000");
            cluster.run("restart", "3");
            cluster.run("kill", "3");
            Client http = cluster.client(1);
            Await.until(() ->
                    http.put("/v1/accounts/bank", Bodies.account("external")).status() < 300);
            Await.until(() -> http.put("/v1/accounts/ann", ACCOUNT).status() < 300);

            Got refusal = IntStream.range(0, 2_000)
                    .mapToObj(n -> http.put("/v1/accounts/a" + n, ACCOUNT))
                    .filter(got -> got.status() == 507)
                    .findFirst()
                    .orElseThrow();

            isFull(refusal, "nearly full on node 3");
            Await.until(() -> http.get("/health/ready?system=wallet").body().contains("nearly full on node 3"));
            Await.until(() -> http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "ann", "1", "t"))
                            .status()
                    == 200);

            cluster.run("restart", "3");
            cluster.set("WINDLASS_MEMORY_TABLES", "1000000");
            cluster.run("add");
            for (String request : List.of("rebalance?dry_run=true", "rebalance", "remove?node=3&dry_run=true")) {
                isFull(http.post("/v1/cluster/" + request, ""), "node 4 would need");
            }
            cluster.run("kill", "3");
            isFull(http.post("/v1/cluster/remove?node=3", ""), "force=true");
            http.get("/v1/cluster").has("/rebalancing", "false");
            Await.until(
                    () -> http.post("/v1/cluster/remove?node=3&force=true", "").status() == 200);
            Await.until(() -> http.get("/v1/cluster").json().path("nodes").size() == 3);
        }
    }

    @Test
    void aReplicaThatOutgrowsTheHeapWaitsWhileItsNodeServesTheLedger() throws IOException {
        String peers = "peers.nodes=1=127.0.0.1:%s,2=127.0.0.1:%s,3=127.0.0.1:%s"
                .formatted(Launch.freePort(), Launch.freePort(), Launch.freePort());
        int port = Launch.freePort();
        try (RunningServer first =
                        node(1, peers, "1g").with("resp.port=" + port).start();
                RunningServer second = node(2, peers, "1g").start()) {
            try (RunningServer third = node(3, peers, "1g").start()) {
                List.of(first, second, third).forEach(RunningServer::awaitReady);
                storeHashes(port, 1);
                Await.until(() -> third.client().get("/v1/cluster").json().findValues("replicas").stream()
                                .filter(nodes -> nodes.size() == 3)
                                .count()
                        >= 2);
            }
            storeHashes(port, 200);

            try (RunningServer small = node(3, peers, "96m").startReady()) {
                small.awaitError("left: raise that node's heap");
                assertTrue(small.client()
                        .plain()
                        .get("/health/ready")
                        .expect(503)
                        .body()
                        .contains("raise that node's heap"));
                second.kill();
                Await.until(
                        () -> small.client().put("/v1/accounts/ann", ACCOUNT).status() < 300);
            }
            try (RunningServer third = node(3, peers, "1g").startReady()) {
                Await.until(() -> third.client().get("/health/ready").status() == 200);
            }
        }
    }

    private Launch node(int id, String peers, String heap) {
        return Launch.on(directory.resolve("node" + id))
                .with("node.id=" + id)
                .with(peers)
                .with("systems=wallet,leaderboards")
                .withVariable("JDK_JAVA_OPTIONS=-XX:+ExitOnOutOfMemoryError -Xmx" + heap);
    }

    /** Each has half a megabyte. */
    private static void storeHashes(int port, int count) throws IOException {
        try (Redis redis = new Redis(port)) {
            for (int key = 0; key < count; key++) {
                List<String> words = new ArrayList<>(List.of("HSET", "h" + key));
                IntStream.range(0, 16).forEach(field -> words.addAll(List.of("f" + field, "v".repeat(32_000))));
                Await.until(() -> redis.sendWords(List.of(words)).get(0), reply -> reply.matches(":?\\d+\\s*"));
            }
        }
    }

    private static void isFull(Got got, String cause) {
        assertTrue(got.expect(507).at("/detail").contains(cause), got.body());
    }
}
