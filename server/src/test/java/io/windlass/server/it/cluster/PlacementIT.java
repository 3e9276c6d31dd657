package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
class PlacementIT {
    private static final String PARTITIONS = "groups.money.partitions=4";
    private static final int ACCOUNTS = 8;

    @TempDir private Path directory;
    private int rounds;

    @Test
    void aNewClusterHostsItsSharesGrowsAndShrinks() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, PARTITIONS, "peers.replicas=2")) {
            open(nodes.client(1));
            assertEquals(List.of(2, 3, 3), shares(nodes, 1, 2, 3));
            pay(nodes, 1, 2, 3);

            nodes.list(4);
            nodes.stop(1);
            nodes.start(1);
            nodes.start(4);
            Await.until(
                    () ->
                            nodes.client(1)
                                    .post("/v1/cluster/rebalance", "")
                                    .body()
                                    .contains("node 4 is missing in peers.nodes of 2, 3"));
            for (int node : List.of(2, 3)) {
                nodes.stop(node);
                nodes.start(node);
                nodes.client(node);
            }
            Got plan =
                    Await.until(
                            () -> nodes.client(4).post("/v1/cluster/rebalance?dry_run=true", ""),
                            got -> got.status() == 200);
            assertEquals(List.of("4", "4"), plan.json().findValuesAsText("to"));
            assertEquals(List.of(0, 2, 3, 3), shares(nodes, 1, 2, 3, 4));
            nodes.client(4).post("/v1/cluster/rebalance", "").expect(202);
            pay(nodes, 1, 2, 3);
            Await.until(() -> shares(nodes, 1, 2, 3, 4).equals(List.of(2, 2, 2, 2)));

            nodes.client(2).post("/v1/cluster/remove?node=9", "").expect(400);
            nodes.client(2).post("/v1/cluster/remove?node=1", "").expect(200);
            pay(nodes, 2, 3, 4);
            Await.until(() -> nodes.isRemoved(1));
            assertEquals(List.of(0, 2, 3, 3), shares(nodes, 1, 2, 3, 4));
            pay(nodes, 2, 3, 4);
            Await.until(() -> !nodes.cluster(3).path("rebalancing").asBoolean());
            assertEquals(
                    List.of("2", "3", "4"),
                    nodes.cluster(3).path("nodes").findValuesAsText("name"));
        }
    }

    @Test
    @Tag("long")
    void aClusterThatHasRunKeepsItsCopiesUntilItIsRebalanced() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, PARTITIONS)) {
            open(nodes.client(1));
            pay(nodes, 1, 2, 3);
            String id = nodes.client(1).get("/v1/info").at("/cluster_id");
            assertEquals(
                    "{\"moves\":[]}",
                    nodes.client(1).post("/v1/cluster/rebalance", "").expect(202).body());
            for (int node = 1; node <= 3; node++) {
                nodes.stop(node);
                nodes.start(node, "peers.replicas=1");
                nodes.client(node);
            }
            Got plan =
                    Await.until(
                            () -> nodes.client(2).post("/v1/cluster/rebalance?dry_run=true", ""),
                            got -> got.status() == 200);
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
                String body =
                        "{\"from_account\":\"a"
                                + i
                                + ":bank\",\"to_account\":\"a"
                                + i
                                + "\",\"amount\":\"1.00\",\"currency\":\"USD\","
                                + "\"transaction_id\":\"t"
                                + rounds
                                + "\"}";
                nodes.client(node)
                        .post("/v1/wallet/balance-transfer", body)
                        .has("/to_balance", rounds + ".00");
            }
        }
    }

    /** The numbers of partitions on the disks of nodes, the lowest first. */
    private static List<Integer> shares(PlacedNodes nodes, int... numbers) {
        return IntStream.of(numbers).mapToObj(node -> share(nodes.data(node))).sorted().toList();
    }

    private static int share(Path data) {
        return (int)
                IntStream.rangeClosed(1, 4)
                        .filter(partition -> Files.exists(data.resolve("partitions/" + partition)))
                        .count();
    }
}
