package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.FusedNode;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A feature in a group of its own, beside those of money. */
class GroupsTest {
    private static final String BOILER = "/v1/test/readings/boiler";
    private static final int PLACES = 4;

    @TempDir
    private Path directory;

    @Test
    void aGroupIsFoundedByItsFirstRequestAndThereAfterARestart() throws IOException {
        try (FusedNode node = new FusedNode(directory)) {
            Client http = node.client();
            assertEquals("""
                    # retention by default
                    # tenant 0 owns the node
                    # certificates name their nodes
                    # begun after 0.4.0
                    # begun after 0.5.0
                    money=1
                    # ran alone in format 6
                    """, Files.readString(directory.resolve("groups")));
            read(http, 7).expect(200).has("/value", "7");
            http.get("/v1/info").has("/groups/1/name", "metrics").has("/partitions/1/partition", "3001");
        }
        try (FusedNode node = new FusedNode(directory)) {
            Client http = node.client();
            http.get(BOILER).expect(200).has("/value", "7");
            http.get("/health/ready").expect(200);
        }
    }

    @Test
    void aGroupThatOneNodeFoundsIsThereOnAll() throws IOException {
        List<FusedNode> nodes = FusedNode.three(directory);
        try {
            read(nodes.get(0).client(), 7).expect(200);
            for (FusedNode node : nodes) {
                node.client().get(BOILER + "?consistency=strong").expect(200).has("/value", "7");
            }
        } finally {
            nodes.forEach(FusedNode::close);
        }
    }

    @Test
    void aFloodInOneGroupIsRefusedThereAndNowhereElse() throws IOException {
        try (FusedNode node = new FusedNode(directory, "inbox.commands=" + PLACES)) {
            Client http = node.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            read(http, 1).expect(200);
            // given a group that does not answer, since its partition has stopped
            node.metrics.blow(Integer.MAX_VALUE);
            read(http, 2).expect(504);
            // when more commands come than may wait for it
            List<CompletableFuture<Got>> flood = new ArrayList<>();
            for (int i = 0; i < 3 * PLACES; i++) {
                flood.add(http.startPost(BOILER, "{\"value\":2}"));
            }
            CompletableFuture.anyOf(flood.toArray(CompletableFuture[]::new)).join();
            // then money moves all the same
            http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.00", "t-1"))
                    .expect(200);
            long refused = flood.stream()
                    .filter(one -> one.join().body().contains("overloaded"))
                    .count();
            assertTrue(refused > 0, "the group has taken all in");
            node.metrics.blow(0);
        }
    }

    private static Got read(Client http, int value) {
        return http.post(BOILER, "{\"value\":" + value + "}");
    }
}
