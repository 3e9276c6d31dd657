package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.LeaderTimeout;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's life by the verbs alone. Host n has the address 127.0.0.(n + 1). */
@Tag("full")
class ClusterVerbsIT {
    private static final String TRANSFER = "{\"from_account\":\"bank\",\"to_account\":\"ann\",\"amount\":\"1.00\","
            + "\"currency\":\"USD\",\"transaction_id\":\"%s\"}";

    @TempDir
    private Path directory;

    private final int peerPort = FreePort.next();
    private final int httpPort = FreePort.next();
    private final int kafkaPort = FreePort.next();
    private final Map<Integer, LocalNode> running = new TreeMap<>();
    private final Vertx vertx = Vertx.vertx();
    private String key = "";

    @AfterEach
    void stop() {
        running.values().forEach(LocalNode::close);
        vertx.close().await();
    }

    @Test
    @Tag("release")
    void aSingleNodeBecomesThreeAndIsThenReplaced() throws Exception {
        fillSingleNode();
        setUp(1, "init", "ledger=" + peer(1), peer(2), peer(3)).refused(1, "call it 1");
        List<JsonObject> lines = setUp(
                        1,
                        "init",
                        peer(1),
                        peer(2),
                        peer(3),
                        "--set=http.port=" + httpPort,
                        "--set=queue.port=" + kafkaPort,
                        "--set=psp=none",
                        "--set=backup.to=" + directory.resolve("backups"),
                        "--set=backup.log.seconds=10",
                        "--set=peers.timeout.millis=" + LeaderTimeout.MILLIS)
                .done()
                .output()
                .lines()
                .map(JsonObject::new)
                .toList();
        key = lines.get(2).getString("key");
        start(1);
        join(2, lines.get(0));
        join(3, lines.get(1));
        running.values().forEach(LocalNode::client);

        Await.until(() -> on(2, "can-stop", "1").exit() == 0);
        Await.untilAsserted(() -> assertEquals(List.of("site"), failedChecks(1, 2, 3)));
        assertTrue(failedChecks(1, 2).contains("nodes"));
        on(2, "can-stop", "1", "2").refused(3, "do not stop");
        on(2, "can-stop", "9").refused(2, "the nodes are 1, 2, 3");
        assertEquals(FormatFeature.NEWEST, api(3).get("/v1/info").orElseThrow().getInteger("format"));
        on(2, "remove", "1").refused(1, "add a node first");

        join(4, setUp(1, "invite", "4=" + peer(4)).done().json());
        running.get(4).client();
        on(2, "rebalance").done();
        assertFalse(on(2, "remove", "1", "--dry-run")
                .done()
                .json()
                .getJsonArray("moves")
                .isEmpty());
        Await.until(() -> on(1, "handover").exit() == 0);
        on(1, "remove", "1").refused(2, "--target");
        running.remove(1).close();
        Await.until(() -> on(2, "can-stop").exit() == 3 || on(3, "can-stop").exit() == 3);
        assertTrue(failedChecks(1, 2, 3, 4).contains("nodes"));
        on(2, "remove", "1").done();

        api(4).send("POST", "/v1/transfers", new JsonObject(TRANSFER.formatted("t-2")));
        assertEquals(
                "2.00",
                api(4).get("/v1/accounts/ann/balance?consistency=strong")
                        .orElseThrow()
                        .getString("posted"));
        Await.until(() -> on(2, "can-stop").exit() == 0);
    }

    @Test
    void aNodeWithPeersStartsOnlyUnderTheNameOfItsData() throws IOException {
        fillSingleNode();
        try (LocalNode renamed = new LocalNode(data(1), List.of("node.id=x", "peers.nodes=x=" + peer(1)))) {
            String why = assertThrows(IOException.class, renamed::client).getMessage();
            assertTrue(why.contains("call it 1 in node.id"), why);
        }
        try (LocalNode alone = new LocalNode(data(1), List.of("node.id=x"))) {
            alone.client().get("/v1/accounts/ann").expect(200);
        }
    }

    @Test
    void anActionWithoutADryRunRefusesTheWishForOne() throws IOException {
        try (LocalNode node = new LocalNode(data(1), List.of("systems=wallet"))) {
            for (String path : List.of("/v1/cluster/format", "/v1/cluster/handover")) {
                node.client().post(path + "?dry_run=true", "").expect(400);
                node.client().post(path, "{\"dry_run\":true}").expect(400);
                node.client().post(path, "{}").expect(200);
            }
        }
    }

    @Test
    void eachNodeTellsKafkaClientsTheAddressesThatAllAdvertise() throws Exception {
        for (int host : List.of(1, 2)) {
            running.put(
                    host,
                    new LocalNode(
                            data(host),
                            List.of(
                                    "systems=queue",
                                    "node.id=" + host,
                                    "peers.nodes=1=" + peer(1) + ",2=" + peer(2),
                                    "queue.port=" + (host == 1 ? kafkaPort : httpPort),
                                    "queue.advertised=localhost:" + (host == 1 ? kafkaPort : httpPort))));
        }
        running.values().forEach(LocalNode::client);

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + kafkaPort))) {
            assertEquals(
                    List.of("1 localhost:" + kafkaPort, "2 localhost:" + httpPort),
                    admin.describeCluster().nodes().get().stream()
                            .map(node -> node.id() + " " + node.host() + ":" + node.port())
                            .sorted()
                            .toList());
        }
    }

    private List<String> failedChecks(Integer... hosts) {
        return CheckVerbTest.failed(VerbRun.with(
                Map.of("WINDLASS_KEY", key, "WINDLASS_CACERT", directory + "/1/tls/authority.crt"),
                Stream.concat(
                                Stream.of("check", "--json"),
                                Stream.of(hosts).map(host -> "https://" + address(host) + ":" + httpPort))
                        .toArray(String[]::new)));
    }

    private void fillSingleNode() throws IOException {
        try (LocalNode single = new LocalNode(data(1), List.of())) {
            for (String name : List.of("bank", "ann")) {
                single.client()
                        .put("/v1/accounts/" + name, "{\"currency\":\"USD\",\"kind\":\"external\"}")
                        .expect(201);
            }
            single.client().post("/v1/transfers", TRANSFER.formatted("t-1")).has("/status", "SUCCEEDED");
        }
    }

    private void join(int host, JsonObject invitation) throws IOException {
        setUp(host, "join", invitation.getString("token")).done();
        start(host);
    }

    private void start(int host) throws IOException {
        Settings written = new SettingsReader().file(file(host)).settings();
        running.put(
                host,
                new LocalNode(
                        data(host),
                        Stream.of(Setting.values())
                                .filter(one -> !written.isDefault(one))
                                .map(one -> one.key() + "=" + written.text(one))
                                .toList()));
    }

    private NodeApi api(int host) throws IOException {
        return new NodeApi(
                vertx,
                URI.create("https://" + address(host) + ":" + httpPort),
                key,
                Optional.of(directory.resolve("1/tls/authority.crt")));
    }

    private VerbRun setUp(int host, String... words) {
        return on(
                host,
                Stream.concat(
                                Stream.of(words),
                                Stream.of("--set=data.dir=" + data(host), "--set=http.host=" + address(host)))
                        .toArray(String[]::new));
    }

    /** The path has no systemctl. */
    private VerbRun on(int host, String... words) {
        return VerbRun.with(
                Map.of("PATH", directory.toString(), "WINDLASS_KEY", key),
                Stream.of(List.of("cluster"), List.of(words), List.of("--json", "--settings=" + file(host)))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    private static String address(int host) {
        return "127.0.0." + (host + 1);
    }

    private String peer(int host) {
        return address(host) + ":" + peerPort;
    }

    private Path data(int host) {
        return directory.resolve(host + "/data");
    }

    private Path file(int host) {
        return directory.resolve(host + "/windlass.yaml");
    }
}
