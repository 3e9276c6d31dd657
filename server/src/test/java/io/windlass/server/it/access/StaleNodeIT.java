package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.BinaryClient;
import io.windlass.edge.access.KeySecret;
import io.windlass.edge.disk.FileView;
import io.windlass.server.PlacedNodes;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node loses its peers and keeps its clients. */
@Tag("full")
class StaleNodeIT {
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());
    private static final String KEYS = "http.keys="
            + OWNER.key("0", "read+write+score+operate", Systems.IN_GRANTS)
                    .orElseThrow()
                    .line();
    private static final String ANN = "/v1/accounts/ann";
    private static final String STALE = "out of sync";

    @TempDir
    private Path directory;

    @Test
    void aStaleNodeVouchesOnNoPortUntilItIsBackInSync() throws IOException {
        int redisPort = Launch.freePort();
        try (PlacedNodes nodes = new PlacedNodes(directory, 0, KEYS, "systems=wallet,leaderboards,metrics")) {
            nodes.list(2);
            nodes.start(1, "resp.port=" + redisPort);
            nodes.start(2);
            Client owner = as(nodes.client(1), OWNER.text());
            Client app = as(owner, fill(owner));
            Await.until(() -> owner.post("/v1/tokens?path=/v1/accounts", "").status() == 201);
            Await.until(
                    () -> owner.post("/v1/leaderboards", "{\"id\":\"chess\"}").status() < 300);
            Await.until(() -> owner.post("/api/v2/alerts", "[{\"labels\":{\"alertname\":\"Smoke\"}}]")
                            .status()
                    < 300);
            OpenSocket ofApp = new OpenSocket(app, "/v1/stream");
            OpenSocket ranks = new OpenSocket(owner, "/v1/leaderboards/chess/live");
            OpenSocket events = new OpenSocket(owner, "/v1/stream");
            events.ask("{\"op\":\"subscribe\",\"id\":\"1\",\"account_id\":\"ann\"}", "\"1\"");
            try (BinaryClient binary = new BinaryClient(nodes.binaryPort(1))) {
                binary.hello(app.key()).expect(BinaryClient.HELLO_REPLY);

                nodes.stop(2);

                // That takes four leader timeouts, which is longer than a socket waits.
                Await.until(() -> owner.get(ANN).body().contains(STALE));
                assertTrue(binary.hasEnded());
            }
            assertEquals("1012 replica-behind", ofApp.closed.join());
            Await.until(ranks.closed::isDone);
            events.await(STALE);
            assertRefusesOverHttp(owner, app);
            assertOnlyFeedsAlerts(owner, app);
            owner.post("/v1/cluster/handover", "").expect(200);
            // This write outlasts the first attempt to record the handover.
            assertTrue(owner.post("/v1/users/ann/sign-out", "{}").status() >= 503);
            owner.send("POST", "/v1/tokens?path=/v1/accounts", "application/json", "", "Idempotency-Key", "k")
                    .expect(201);
            try (Redis redis = new Redis(redisPort)) {
                assertTrue(redis.send("AUTH " + app.key()).startsWith("-LOADING"));
                assertEquals("+OK", redis.send("AUTH " + owner.key()));
                assertTrue(redis.send("ZCARD chess").contains(STALE));
            }

            nodes.start(2);
            nodes.client(2);
            Await.untilAsserted(() -> app.get(ANN).expect(200));
            Await.untilAsserted(() -> owner.get("/health/ready").expect(200));
            Await.until(() -> owner.get("/v1/audit/actions").body().contains("POST /v1/cluster/handover (at "));
        }
    }

    private static void assertRefusesOverHttp(Client owner, Client app) {
        owner.get("/health/ready").expect(503);
        app.put(ANN, Bodies.account("customer")).problem(503, "replica-behind", "unknown", "same-id");
        owner.get("/v1/transfers/paid-elsewhere?from_account=ann&consistency=eventual")
                .problem(503, "replica-behind", "unknown", "same-id");
        for (String path : List.of(ANN, "/v1/accounts", "/v1/events", "/v1/audit/trial-balance")) {
            owner.get(path).problem(503, "replica-behind", "unknown", "same-id");
            owner.get(path + "?consistency=eventual").expect(200);
            app.get(path + "?consistency=eventual").expect(503);
        }
    }

    private static void assertOnlyFeedsAlerts(Client owner, Client app) {
        Await.untilAsserted(() -> app.post("/api/v2/alerts", "[{\"labels\":{\"alertname\":\"Fire\"}}]")
                .expect(200));
        Await.until(() -> owner.get("/api/v2/alerts").body().contains("Fire"));
        for (String path : List.of("/api/v2/alerts", "/api/v1/query?query=up", "/v1/receivers")) {
            assertTrue(app.get(path).expect(503).body().contains(STALE));
        }
        assertTrue(app.post("/api/v2/silences", "{}").body().contains(STALE));
        assertTrue(app.send("DELETE", "/metrics/job/nightly", "text/plain", "")
                .body()
                .contains(STALE));
    }

    @Test
    @Tag("release")
    void aNodeWithoutAReplicaTrustsNoKeyThatItGetsFromAStaleOne() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 4, KEYS, "systems=wallet", "peers.replicas=3")) {
            List<Integer> all = new ArrayList<>(List.of(1, 2, 3, 4));
            all.forEach(nodes::client);
            String key = fill(as(nodes.client(1), OWNER.text()));
            all.sort(Comparator.comparing(node -> Files.exists(nodes.data(node).resolve("partitions/1"))));
            Client app = as(nodes.client(all.get(0)), key);
            Await.untilAsserted(() -> app.get(ANN).expect(200));

            all.subList(2, 4).forEach(nodes::stop);

            Await.until(() -> app.get(ANN + "?consistency=eventual").body().contains(STALE));
            as(app, OWNER.text()).get(ANN + "?consistency=eventual").expect(200);
            assertTrue(app.get("/metrics").body().contains("windlass_partitions_under_replicated 1"));
            nodes.start(all.get(2));
            nodes.client(all.get(2));
            Await.untilAsserted(() -> app.get(ANN).expect(200));
        }
    }

    @Test
    @Tag("release")
    void anActionThatWaitsForTheAuditTrailOutlastsARestart() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 2, KEYS, "systems=wallet")) {
            nodes.client(2);
            Client before = as(nodes.client(1), OWNER.text());
            nodes.stop(2);
            before.post("/v1/cluster/handover", "").expect(200);
            FileView files = new FileView(nodes.data(1));
            Await.until(() -> files.list("audit").size() == 1);

            nodes.stop(1);
            nodes.start(1);
            nodes.start(2);

            Client after = as(nodes.client(1), OWNER.text());
            Await.until(() -> after.get("/v1/audit/actions").body().contains("POST /v1/cluster/handover (at "));
            Await.until(() -> files.list("audit").isEmpty());
        }
    }

    /** Returns a key that is on the log. */
    private static String fill(Client owner) {
        Await.until(() -> owner.put(ANN, Bodies.account("customer")).status() < 300);
        String key = Await.until(
                        () -> owner.post("/v1/keys", "{\"name\":\"app\",\"grants\":[\"read\",\"write\"]}"),
                        got -> got.status() == 201)
                .at("/key");
        Await.untilAsserted(() -> as(owner, key).get(ANN).expect(200));
        return key;
    }

    private static Client as(Client http, String key) {
        return http.withKey(key).plain();
    }
}
