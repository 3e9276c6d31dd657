package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileDisk;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Splits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue gains logs while clients use it. */
@Tag("full")
class QueueGrowthIT {
    private static final String QUEUE = "queue";
    private static final String ONLY = "systems=queue";

    @TempDir
    private Path directory;

    @Test
    void oneNodeGrowsTwiceUnderItsClientsStartsAgainAndIsRestored() throws Exception {
        int port = Launch.freePort();
        List<String> settings = List.of(ONLY, "queue.port=" + port);
        GrowingShop shop;
        try (LocalNode node = new LocalNode(directory.resolve("data"), settings)) {
            Client http = node.client();
            assertTrue(Splits.request(http, QUEUE, 2).expect(400).body().contains("has no data yet"));
            shop = new GrowingShop(http, port);
            try (shop) {
                Splits.request(http, QUEUE, 3).expect(400).has("/errors/0/pointer", "/count");
                String target = "--target=" + http.base();
                assertEquals(
                        "queue would get the partitions 2001, 2002",
                        VerbRun.of("cluster", "split", QUEUE, "2", "--dry-run", target)
                                .done()
                                .output()
                                .strip());
                assertEquals(1, Splits.count(http, QUEUE));
                VerbRun.of("cluster", "split", QUEUE, "2", target).done();
                shop.widen(http, 4);

                shop.begin();
                Splits.split(http, QUEUE, 4);
                Splits.request(http, QUEUE, 4).expect(200);
                shop.widen(http, 6);
                assertEquals(List.of("2001", "2001", "2002", "2001", "2003", "2004"), logs(http, "orders", 6));
                http.put("/v1/topics/fresh", "{\"partitions\":4}").expect(201);
                assertEquals(4, Set.copyOf(logs(http, "fresh", 4)).size());
            }
            backUp(directory.resolve("data"), directory.resolve("restored"));
        }
        VerbRun.of("replay", "--data", directory.resolve("data").toString(), "--diff")
                .done();
        for (String data : List.of("data", "restored")) {
            try (LocalNode node = new LocalNode(directory.resolve(data), settings)) {
                shop.assertKept(node.client());
                Splits.split(node.client(), QUEUE, 8);
                node.client().put(GrowingShop.ORDERS, "{\"partitions\":7}").expect(200);
                assertEquals("2005", logs(node.client(), "orders", 7).get(6));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"peers.replicas=0", "peers.replicas=3"})
    @Tag("release")
    void nodesThatWereDownOrLostTheirDiskFollow(String placement) throws Exception {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, ONLY, placement, "groups.queue.partitions=3");
                GrowingShop shop = new GrowingShop(nodes.client(1), nodes.kafkaPort(1))) {
            nodes.client(3);
            nodes.stop(3);
            Await.until(() -> Splits.request(nodes.client(1).plain(), QUEUE, 6)
                    .expect(503)
                    .body()
                    .contains("node 3 is down"));
            nodes.start(3);
            nodes.client(3);
            Await.until(() -> Splits.request(nodes.client(2), QUEUE, 6).status() == 202);
            nodes.stop(3);
            nodes.stop(2);
            nodes.start(2);
            Await.until(() -> nodes.client(2).get("/v1/topics").status() == 200);
            nodes.start(3);
            for (int node = 1; node <= 3; node++) {
                Splits.await(nodes.client(node), QUEUE, 6);
            }
            shop.widen(nodes.client(2), 5);
            assertEquals(
                    List.of("2004", "2005", "2006"),
                    logs(nodes.client(3), "orders", 5).subList(2, 5));
            nodes.stop(3);
            Files.move(nodes.data(3), directory.resolve("lost"));
            nodes.start(3);
            shop.assertKept(nodes.client(3));
            backUp(nodes.data(1), directory.resolve("restored"));
            try (LocalNode node = new LocalNode(directory.resolve("restored"), List.of(ONLY))) {
                shop.assertKept(node.client());
            }
        }
    }

    @Test
    @Tag("release")
    @Tag("moves")
    void aRebalanceSpreadsTheLeadersOverANodeThatJoinsLater() throws Exception {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, ONLY, "peers.replicas=1");
                GrowingShop shop = new GrowingShop(nodes.client(1), nodes.kafkaPort(1))) {
            for (int count : List.of(2, 4)) {
                if (count > 2) {
                    shop.begin();
                }
                Splits.split(nodes.client(1), QUEUE, count);
                for (int node = 2; node <= 3; node++) {
                    Splits.await(nodes.client(node), QUEUE, count);
                }
                shop.widen(nodes.client(3), 2 * count);
            }
            nodes.list(4);
            nodes.start(4);
            shop.assertKept(nodes.client(4));
            Await.until(() -> nodes.client(1).post("/v1/cluster/rebalance", "").status() == 202);
            Await.until(() -> !nodes.cluster(1).path("rebalancing").asBoolean());
            Await.until(() -> shop.leaders("orders").size() == 4);
            shop.assertKept(nodes.client(4));
        }
    }

    @Test
    @Tag("release")
    void aGrowthThatOneNodeHasStoredGoesOnAfterAllAreKilled() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_SYSTEMS", QUEUE);
            cluster.run("start");
            cluster.client(1).put(GrowingShop.ORDERS, "{}").expect(201);
            cluster.run("kill", "3");
            try (FileDisk disk = FileDisk.open(cluster.data(3))) {
                new GroupCounts(disk).split(new PartitionGroup(GroupKind.QUEUE, 2, 1));
            }
            cluster.run("start");
            cluster.nodes().forEach(node -> Splits.await(cluster.client(node), QUEUE, 2));
            Await.until(() -> Splits.request(cluster.client(1), QUEUE, 4).status() == 202);
            cluster.killAll();
            Await.until(() -> !cluster.isRunning(1) && !cluster.isRunning(2) && !cluster.isRunning(3));
            cluster.run("start");
            cluster.nodes().forEach(node -> Splits.await(cluster.client(node), QUEUE, 4));
            cluster.client(2).put(GrowingShop.ORDERS, "{\"partitions\":4}").expect(200);
            assertEquals(List.of("2001", "2002", "2003", "2004"), logs(cluster.client(3), "orders", 4));
        }
    }

    private void backUp(Path data, Path restored) {
        String copy = directory.resolve("copy").toString();
        VerbRun.of("backup", "--data", data.toString(), "--to", copy).done();
        VerbRun.of("restore", "--from", copy, "--data", restored.toString()).done();
    }

    /** The log that answers for each partition of a topic. */
    private static List<String> logs(Client http, String topic, int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> http.get(
                                "/v1/topics/%s/partitions/%d/messages?offset=latest".formatted(topic, partition))
                        .expect(200)
                        .header("Windlass-Position")
                        .split(":", -1)[0])
                .toList();
    }
}
