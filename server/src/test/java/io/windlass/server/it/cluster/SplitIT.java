package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Splits money while two clients pay, on one node and in clusters. */
@Tag("full")
class SplitIT {
    private static final int ACCOUNTS = 16;
    private static final String MONEY = "money";
    private static final String KEY = "{\"name\":\"owner\",\"grants\":[\"wallet:read\"]}";

    @TempDir
    private Path directory;

    @Test
    void oneNodeSplitsTwiceUnderTrafficAndStartsAgain() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 1)) {
            Client node = nodes.client(1);
            open(node);
            Got first = node.post("/v1/transfers", transfer(0, "first")).expect(200);
            String cluster = node.get("/v1/info").at("/cluster_id");
            Splits.request(node, MONEY, 3).expect(400).has("/errors/0/pointer", "/count");
            Splits.request(node, "metrics", 2).expect(400).has("/errors/0/pointer", "/group");
            node.post("/v1/cluster/partitions", "{\"group\":\"money\",\"cuont\":2}")
                    .expect(400);
            node.post("/v1/cluster/partitions?dry_run=true", "{\"group\":\"money\",\"count\":2}")
                    .expect(200)
                    .has("/partitions/1", "4002");
            String[] dryRun = {
                "cluster",
                "split",
                MONEY,
                "2",
                "--dry-run",
                "--target",
                node.base().getAuthority()
            };
            assertEquals(
                    "money would get the partitions 4001, 4002",
                    VerbRun.of(dryRun).done().output().lines().findFirst().orElseThrow());
            assertEquals(1, Splits.count(node, MONEY));
            Payers payers = new Payers(node, node);
            Splits.split(node, MONEY, 2);
            payers.awaitMore();
            Splits.split(node, MONEY, 4);
            Splits.request(node, MONEY, 4).expect(200);
            int paid = 1 + payers.stop();
            nodes.stop(1);
            nodes.start(1);
            node = nodes.client(1);
            node.get("/v1/info").has("/cluster_id", cluster);
            assertEquals(List.of("8001", "8002", "8003", "8004"), partitions(nodes, 1));
            assertFalse(Files.exists(nodes.data(1).resolve("partitions/1")));
            assertEquals(
                    first.body(),
                    node.post("/v1/transfers", transfer(0, "first")).expect(200).body());
            node.get("/v1/accounts/to0?position=" + first.at("/position")).expect(200);
            assertPaid(node, paid);
        }
    }

    @Test
    void theKeyOfABatchKeepsItsTransfersAfterASplit() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 1, "systems=wallet")) {
            Client node = nodes.client(1);
            open(node);
            String body = "{\"transfers\":[" + transfer(0, "").replace(",\"transaction_id\":\"\"", "") + "]}";
            List<String> keys = List.of("a", "b", "c", "d");
            keys.forEach(key -> node.post("/v1/transfers/batch", body, "Idempotency-Key", key)
                    .expect(200));

            Splits.split(node, MONEY, 2);

            for (String key : keys) {
                node.post("/v1/transfers/batch", body.replace("1.00", "2.00"), "Idempotency-Key", key)
                        .expect(422);
                node.post("/v1/transfers/batch", body, "Idempotency-Key", key).has("/results/0/replayed", "true");
            }
            assertPaid(node, keys.size());
        }
    }

    @Test
    void aKeyThatIsRevokedAfterASplitIsRefused() throws IOException {
        KeySecret secret = KeySecret.draw(new SecureRandom());
        String line = secret.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        try (PlacedNodes nodes = new PlacedNodes(directory, 1, "http.keys=" + line)) {
            Client owner = nodes.client(1).withKey(secret.text());
            Got other = owner.post("/v1/keys", KEY).expect(201);
            Client revoked = owner.withKey(other.at("/key"));
            Splits.split(owner, MONEY, 2);
            revoked.get("/v1/whoami").expect(200);
            owner.delete("/v1/keys/" + other.at("/key_id")).expect(200);
            revoked.get("/v1/whoami").expect(401);
        }
    }

    @Test
    void aNodeThatWasDownOrEmptyFollowsTheSplitOfItsCluster() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet")) {
            open(nodes.client(1));
            Payers payers = new Payers(nodes.client(1), nodes.client(2));
            nodes.client(3);
            nodes.stop(3);
            Await.until(
                            () -> Splits.request(nodes.client(1).plain(), MONEY, 2)
                                    .expect(503),
                            got -> got.body().contains("node 3 is down"))
                    .has("/code", "no-leader");
            nodes.start(3);
            nodes.client(3);
            Await.until(() -> Splits.request(nodes.client(1), MONEY, 2).status() == 202);
            nodes.stop(3);
            Splits.await(nodes.client(2), MONEY, 2);
            payers.awaitMore();
            nodes.start(3);
            Splits.await(nodes.client(3), MONEY, 2);
            Splits.split(nodes.client(3), MONEY, 4);
            int paid = payers.stop();
            nodes.stop(1);
            Files.move(nodes.data(1), directory.resolve("lost"));
            nodes.start(1);
            Splits.await(nodes.client(1), MONEY, 4);
            assertPaid(nodes.client(1), paid);
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void aRebalanceSpreadsTheChildren() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet", "peers.replicas=1")) {
            open(nodes.client(1));
            Payers payers = new Payers(nodes.client(2), nodes.client(3));
            for (int count : List.of(2, 4)) {
                Splits.split(nodes.client(1), MONEY, count);
                Await.until(
                        () -> nodes.client(1).post("/v1/cluster/rebalance", "").status() == 202);
                Await.until(() -> !nodes.cluster(1).path("rebalancing").asBoolean());
            }
            assertPaid(nodes.client(1), payers.stop());
            assertEquals(List.of("8001", "8002", "8003", "8004"), partitions(nodes, 2));
            Await.until(() -> Set.copyOf(nodes.cluster(2).path("partitions").findValuesAsText("leader"))
                    .equals(Set.of("1", "2", "3")));
        }
    }

    private static List<String> partitions(PlacedNodes nodes, int node) {
        return nodes.cluster(node).path("partitions").findValuesAsText("partition").stream()
                .filter(number -> GroupKind.having(Integer.parseInt(number)) == GroupKind.MONEY)
                .toList();
    }

    private static void open(Client node) {
        for (int i = 0; i < ACCOUNTS; i++) {
            node.put("/v1/accounts/from" + i, "{\"currency\":\"USD\",\"overdraft_limit\":\"1000000.00\"}")
                    .expect(201);
            node.put("/v1/accounts/to" + i, "{\"currency\":\"USD\"}").expect(201);
        }
    }

    private static String transfer(int number, String id) {
        return ("{\"from_account\":\"from%d\",\"to_account\":\"to%d\",\"amount\":\"1.00\",\"currency\":\"USD\","
                        + "\"transaction_id\":\"%s\"}")
                .formatted(number % ACCOUNTS, number * 7 % ACCOUNTS, id);
    }

    private static void assertPaid(Client node, int transfers) {
        BigDecimal sum = BigDecimal.ZERO;
        for (int i = 0; i < ACCOUNTS; i++) {
            sum = sum.add(new BigDecimal(node.get("/v1/accounts/to" + i + "?consistency=strong")
                    .expect(200)
                    .at("/posted")));
        }
        assertEquals(transfers, sum.intValueExact());
        node.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true").has("/totals/0/in_transit", "0.00");
    }

    /** Clients that send one transfer after the other, and repeat one that has no outcome yet. */
    private static final class Payers {
        private final AtomicInteger paid = new AtomicInteger();
        private final List<CompletableFuture<Void>> runs = new ArrayList<>();
        private volatile boolean isStopping;

        Payers(Client... clients) {
            for (Client client : clients) {
                runs.add(CompletableFuture.runAsync(() -> pay(client), task -> new Thread(task).start()));
            }
            awaitMore();
        }

        private void pay(Client client) {
            while (!isStopping) {
                String body = transfer(paid.incrementAndGet(), UUID.randomUUID().toString());
                Await.until(
                                () -> client.post("/v1/transfers", body),
                                got -> !Set.of(202, 503, 504).contains(got.status()))
                        .expect(200);
            }
        }

        void awaitMore() {
            int wanted = paid.get() + 2 * ACCOUNTS;
            Await.until(() -> paid.get() > wanted || runs.stream().anyMatch(CompletableFuture::isDone));
        }

        int stop() {
            awaitMore();
            isStopping = true;
            runs.forEach(CompletableFuture::join);
            return paid.get();
        }
    }
}
