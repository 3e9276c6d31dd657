package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single node with a topic becomes a cluster, and no other node copies the queue. */
class LoneGroupTest {
    private static final String WITH_QUEUE = "systems=wallet,queue";

    @TempDir
    private Path directory;

    @BeforeEach
    void createTopic() throws IOException {
        try (LocalNode single = new LocalNode(directory.resolve("1"), List.of(WITH_QUEUE))) {
            Await.until(() -> single.client().put("/v1/topics/kept", "{}").status() < 300);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void theOnlyHolderIsNeitherStoppedNorRemovedUnawares(int replicas) throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet", "peers.replicas=" + replicas)) {
            awaitVoters(nodes);
            Await.until(() ->
                    replicas == 0 || nodes.cluster(2).at("/placement/version").asInt() > 1);
            Await.untilAsserted(() -> canStop(nodes, "3").done());
            Await.untilAsserted(() -> assertTrue(
                    canStop(nodes, "1").refused(3, "do not stop").output().startsWith("the only copy of queue")));

            nodes.stop(1);
            Await.until(() -> nodes.cluster(2).at("/switched_off/0/holders").isEmpty());

            String removal = "/v1/cluster/remove?node=1";
            assertTrue(
                    nodes.client(2).post(removal, "").expect(400).at("/detail").contains("queue is switched off"));
            Await.until(() -> nodes.client(2).post(removal + "&force=true", "").status() == 200);
        }
    }

    @Test
    void theGroupIsNotTakenForEmptyWhileItsHolderIsDown() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet")) {
            awaitVoters(nodes);
            List.of(1, 2, 3).forEach(nodes::stop);
            nodes.start(2, WITH_QUEUE);
            nodes.start(3, WITH_QUEUE);
            List.of(2, 3).forEach(nodes::client);

            String detail =
                    nodes.client(2).plain().get("/v1/topics/kept").expect(503).at("/detail");
            assertTrue(detail.contains("queue may be on node 1"), detail);

            nodes.start(1, WITH_QUEUE);
            Await.until(() -> nodes.client(2).get("/v1/topics/kept").status() == 200);
            assertEquals(0, nodes.cluster(2).path("switched_off").size());
        }
    }

    private static void awaitVoters(PlacedNodes nodes) {
        for (int node : List.of(1, 2, 3)) {
            Await.until(() -> nodes.cluster(node).at("/partitions/0/replicas").size() == 3
                    && nodes.cluster(node).at("/partitions/0/missing").isEmpty());
        }
    }

    private static VerbRun canStop(PlacedNodes nodes, String node) {
        return VerbRun.of(
                "cluster", "can-stop", node, "--target", nodes.client(2).base().toString());
    }
}
