package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.PlacedNodes;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partitions are placed and moved among real nodes in one process. */
@Tag("full")
class PlacementIT {
    private static final String PARTITIONS = "groups.money.partitions=4";
    private static final int ACCOUNTS = 8;

    @TempDir
    private Path directory;

    private int rounds;

    @Test
    void aNewClusterHostsItsSharesGrowsAndShrinks() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, PARTITIONS, "peers.replicas=2")) {
            open(nodes.client(1));
            assertEquals(List.of(2, 3, 3), shares(nodes, 1, 2, 3));
            pay(nodes, 1, 2, 3);

            assertTrue(shareOfOnePartition(nodes.client(1)) > 0.9);
            nodes.list(4);
            nodes.start(4);
            nodes.client(4);
            Got plan = nodes.client(1)
                    .post("/v1/cluster/rebalance?dry_run=true", "")
                    .expect(200);
            assertEquals(List.of("4", "4"), plan.json().findValuesAsText("to"));
            assertEquals(List.of(0, 2, 3, 3), shares(nodes, 1, 2, 3, 4));
            nodes.client(4).post("/v1/cluster/rebalance", "").expect(202);
            pay(nodes, 1, 2, 3);
            Await.until(() -> shares(nodes, 1, 2, 3, 4).equals(List.of(2, 2, 2, 2)));

            nodes.stop(2);
            nodes.start(2, nodes.listing(1, 2, 3));
            pay(nodes, 2, 4);

            nodes.client(2).post("/v1/cluster/remove?node=9", "").expect(400);
            nodes.client(2).post("/v1/cluster/remove?node=1&dryrun=true", "").expect(400);
            Got preview = nodes.client(2).post("/v1/cluster/remove?node=1&dry_run=true", "");
            assertEquals(List.of("1", "1"), preview.expect(200).json().findValuesAsText("from"));
            assertFalse(nodes.cluster(2).path("rebalancing").asBoolean());
            nodes.client(2).post("/v1/cluster/remove?node=1", "").expect(200);
            pay(nodes, 2, 3, 4);
            Await.until(() -> nodes.isRemoved(1));
            assertEquals(List.of(0, 2, 3, 3), shares(nodes, 1, 2, 3, 4));
            pay(nodes, 2, 3, 4);
            Await.until(() -> !nodes.cluster(3).path("rebalancing").asBoolean());
            assertEquals(List.of("2", "3", "4"), nodes.cluster(3).path("nodes").findValuesAsText("name"));
            nodes.client(3).post("/v1/cluster/remove?node=4", "").expect(200);
            Got tooFew = nodes.client(3).post("/v1/cluster/remove?node=2", "").expect(400);
            assertTrue(tooFew.body().contains("fewer than their 2 replicas"), tooFew::body);
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void aClusterThatHasRunKeepsItsCopiesUntilItIsRebalanced() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, PARTITIONS)) {
            open(nodes.client(1));
            pay(nodes, 1, 2, 3);
            String id = nodes.client(1).get("/v1/info").at("/cluster_id");
            assertEquals(
                    "{\"moves\":[]}",
                    nodes.client(1)
                            .post("/v1/cluster/rebalance", "")
                            .expect(202)
                            .body());
            for (int node = 1; node <= 3; node++) {
                nodes.stop(node);
                nodes.start(node, "peers.replicas=1");
                nodes.client(node);
            }
            Got plan = Await.until(
                    () -> nodes.client(2).post("/v1/cluster/rebalance?dry_run=true", ""), got -> got.status() == 200);
            assertEquals(8, plan.json().path("moves").size());
            assertEquals(List.of(4, 4, 4), shares(nodes, 1, 2, 3));
            nodes.client(2).post("/v1/cluster/rebalance", "").expect(202);
            Await.until(() -> shares(nodes, 1, 2, 3).equals(List.of(1, 1, 2)));
            pay(nodes, 1, 2, 3);
            for (JsonNode partition : nodes.cluster(3).path("partitions")) {
                assertEquals(1, partition.path("replicas").size(), partition.toString());
            }
            nodes.client(3).get("/v1/info").has("/cluster_id", id);
            assertTrue(nodes.client(3).get("/metrics").body().contains("windlass_replica_moves 0"));
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void newNodesFindEachOtherAndOneThatWasRemovedWhileDownStops() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, PARTITIONS, "peers.replicas=3")) {
            open(nodes.client(1));
            nodes.list(5);
            nodes.start(4, nodes.listing(1, 4));
            nodes.start(5, nodes.listing(2, 5));
            nodes.client(4);
            nodes.client(5).post("/v1/cluster/rebalance", "").expect(202);
            Await.until(() -> shares(nodes, 1, 2, 3, 4, 5).equals(List.of(2, 2, 2, 3, 3)));
            pay(nodes, 4, 5);

            nodes.stop(1);
            Files.move(nodes.data(1), directory.resolve("lost"));
            nodes.start(1, nodes.listing(1, 2, 3));
            pay(nodes, 1);
            Await.until(
                    () -> nodes.client(1).get("/metrics").body().contains("windlass_partitions_under_replicated 0"));

            nodes.stop(5);
            Await.until(
                    () -> nodes.client(4).post("/v1/cluster/remove?node=5", "").status() == 200);
            for (int node = 1; node <= 4; node++) {
                Client http = nodes.client(node);
                Await.until(() -> !http.get("/metrics").body().contains("node=\"5\""));
            }
            nodes.start(5, nodes.listing(2, 5));
            Await.until(() -> nodes.isRemoved(5));
            assertEquals(
                    List.of("1", "2", "3", "4"), nodes.cluster(4).path("nodes").findValuesAsText("name"));
            pay(nodes, 4);
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void aNodeIsReadyWhileMostPartitionsHaveALeader() throws IOException {
        try (PlacedNodes nodes =
                new PlacedNodes(directory, 3, "groups.money.partitions=6", "peers.replicas=1", "systems=wallet")) {
            Client stays = nodes.client(1);
            nodes.client(2);
            nodes.client(3);
            nodes.stop(3);
            Await.until(() -> stays.get("/v1/cluster").body().contains("\"leader\":null"));
            stays.get("/health/ready").expect(200);
            nodes.stop(2);
            Await.until(() -> stays.get("/health/ready").body().contains("no leader is elected"));
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void aRemovalNamesTheGroupsThatAreSwitchedOffAndEndsWhenTheyAreOn() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "peers.replicas=3", "systems=wallet,queue")) {
            nodes.client(1).put("/v1/topics/kept", "{}").expect(201);
            restart(nodes, "systems=wallet");
            Await.until(() -> nodes.client(1)
                            .post("/v1/cluster/remove?node=3&force=true", "")
                            .status()
                    == 200);
            Await.until(() ->
                    nodes.cluster(1).path("moves").findValuesAsText("state").equals(List.of("switched_off")));
            restart(nodes, "systems=wallet,queue");
            Await.until(() -> nodes.isRemoved(3));
            nodes.client(1).get("/v1/topics/kept").expect(200);
        }
    }

    @Test
    void aGroupThatIsSwitchedOffHoldsUpNoRestartInTurn() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "peers.replicas=3", "systems=wallet,queue")) {
            Await.until(() -> nodes.client(1).put("/v1/topics/kept", "{}").status() < 300);
            for (int node : List.of(1, 2, 3)) {
                Await.until(() -> nodes.client(node).get("/v1/topics/kept").status() == 200);
            }
            restart(nodes, "systems=wallet");
            Await.until(() -> nodes.cluster(1)
                    .path("partitions")
                    .findValuesAsText("group")
                    .equals(List.of("money")));

            for (int node : List.of(3, 2, 1)) {
                nodes.stop(node);
                nodes.start(node);
                Await.until(() -> nodes.client(node).get("/health/ready").status() == 200);
            }

            Await.until(() -> nodes.client(1).get("/v1/topics/kept").status() == 200);
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void aNodeStartsWhileTheNodesOfAnotherGroupAreDown() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "peers.replicas=1", "systems=wallet,queue")) {
            Await.until(() -> nodes.client(1).put("/v1/topics/kept", "{}").status() < 300);
            int money = nodes.cluster(1).at("/partitions/0/replicas/0").asInt();
            int queue = nodes.cluster(1).at("/partitions/1/replicas/0").asInt();
            Await.until(() -> nodes.client(money).get("/v1/topics/kept").status() == 200);
            nodes.stop(queue);
            nodes.stop(money);

            nodes.start(money);
            Await.until(() -> nodes.client(money).get("/health/ready").status() == 200);

            nodes.start(queue);
            Await.until(() -> nodes.client(money).get("/v1/topics/kept").status() == 200);
        }
    }

    private static void restart(PlacedNodes nodes, String setting) throws IOException {
        for (int node : List.of(3, 2, 1)) {
            nodes.stop(node);
            nodes.start(node, setting);
        }
    }

    private static void open(Client client) {
        for (int i = 0; i < ACCOUNTS; i++) {
            client.put(
                            "/v1/accounts/a" + i + ":bank",
                            "{\"currency\":\"USD\",\"kind\":\"external\"," + "\"affinity\":true}")
                    .expect(201);
            client.put("/v1/accounts/a" + i, "{\"currency\":\"USD\"}").expect(201);
        }
    }

    /** Pays each account once through each node, and checks that it has all earlier payments. */
    private void pay(PlacedNodes nodes, int... through) {
        for (int node : through) {
            rounds++;
            for (int i = 0; i < ACCOUNTS; i++) {
                String body = "{\"from_account\":\"a"
                        + i
                        + ":bank\",\"to_account\":\"a"
                        + i
                        + "\",\"amount\":\"1.00\",\"currency\":\"USD\","
                        + "\"transaction_id\":\"t"
                        + rounds
                        + "\"}";
                nodes.client(node).post("/v1/wallet/balance-transfer", body).has("/to_balance", rounds + ".00");
            }
        }
    }

    /** The numbers of partitions on the disks of nodes, the lowest first. */
    private static List<Integer> shares(PlacedNodes nodes, int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(node -> share(nodes.data(node)))
                .sorted()
                .toList();
    }

    private static int share(Path data) {
        return (int) IntStream.rangeClosed(1, 4)
                .filter(partition -> Files.exists(data.resolve("partitions/" + partition)))
                .count();
    }

    /** The share of the memory for money to which one of its partitions can grow. */
    private static double shareOfOnePartition(Client client) {
        double bytes = client.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("windlass_table_limit_bytes{"))
                .filter(line -> line.matches(".*partition=\"[1-4]\".*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf("} ") + 2)))
                .max()
                .orElseThrow();
        return bytes / Long.parseLong(client.get("/v1/info").at("/limits/table_bytes"));
    }
}
