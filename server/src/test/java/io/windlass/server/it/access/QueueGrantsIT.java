package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The narrower parts of {@code queue:read}, on both ports. */
@Tag("platform")
@Tag("queue")
class QueueGrantsIT {
    private static final String POLL = "{\"member\":\"m\",\"topics\":[\"%s\"],\"share\":\"messages\",\"wait_ms\":%d}";
    private static final String RESET = "{\"offsets\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":\"latest\"}]}";

    private static KeyedNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new KeyedNode(directory.resolve("data"), launch -> launch.with("groups.queue.partitions=2"));
        for (String topic : List.of("orders", "billing-private", "idle")) {
            node.owner().put("/v1/topics/" + topic, "{}").expect(201);
        }
        node.owner().post("/v1/groups/billing/offsets", RESET).expect(200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aViewerSeesEverythingAndMovesNoGroup() {
        Client key = node.key(0, "queue:view");
        for (Client viewer : List.of(key, node.token(key, "path=/v1"))) {
            for (String path : List.of("topics", "topics/orders/partitions/0/messages", "groups", "groups/billing")) {
                viewer.get("/v1/" + path).expect(200);
            }
            viewer.post("/v1/groups/billing/offsets", RESET)
                    .expect(403)
                    .has("/detail", "the credentials lack queue:group for billing");
            viewer.post("/v1/groups/billing/poll", POLL.formatted("orders", 0)).expect(403);
            viewer.post("/v1/groups/billing/leave", "{\"member\":\"m\"}").expect(403);
            viewer.post("/v1/topics/orders/messages", "{\"messages\":[{}]}").expect(403);
            viewer.get("/v1/accounts").expect(403);
        }
    }

    @Test
    void theGrantOfAGroupOpensNoTopic() {
        Client worker = node.key(0, "queue:group:billing", "queue:view:orders");

        worker.post("/v1/groups/billing/poll", POLL.formatted("orders", 0)).expect(200);
        worker.get("/v1/groups/billing").expect(200);
        worker.post("/v1/groups/billing/poll", POLL.formatted("billing-private", 0))
                .expect(403);
        worker.get("/v1/topics/billing-private/partitions/0/messages").expect(403);
        worker.post("/v1/groups/orders/poll", POLL.formatted("orders", 0)).expect(403);
        worker.get("/v1/topics").expect(403);
    }

    @Test
    void aReaderMayHandOnItsPartsButNotTheOtherWay() {
        String body = "{\"name\":\"n\",\"grants\":[\"%s\"]}";

        node.key(0, "keys:write", "queue:read:a")
                .post("/v1/keys", body.formatted("queue:group:ab"))
                .expect(201)
                .has("/grants/0", "queue:group:ab");
        node.key(0, "keys:write", "queue:view")
                .post("/v1/keys", body.formatted("queue:read"))
                .expect(403);
        node.key(0, "keys:write", "queue:view")
                .post("/v1/keys", body.formatted("queue:group"))
                .expect(403);
    }

    @Test
    void theKafkaPortHasTheSameParts() throws IOException {
        Set<String> moving = Set.of("JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup", "OffsetCommit");
        Set<String> ofTopics = Set.of("Fetch", "ListOffsets", "OffsetForLeaderEpoch", "OffsetCommit");
        String viewer = node.key(0, "queue:view").key();
        String member = node.key(0, "queue:group:k-").key();
        String worker = node.key(0, "queue:group:k-", "queue:view:k-").key();
        for (KafkaRequests.Example request : KafkaRequests.all()) {
            String name = ApiKeys.forId(request.data().apiKey()).name;
            boolean isRead = request.isAllowed("read"::equals);
            assertEquals(isRead, request.isAuthorized(node.kafkaPort, worker), name);
            assertEquals(isRead && !moving.contains(name), request.isAuthorized(node.kafkaPort, viewer), name);
            if (moving.contains(name) || ofTopics.contains(name)) {
                assertEquals(!ofTopics.contains(name), request.isAuthorized(node.kafkaPort, member), name);
            }
        }
    }

    @Test
    void leavingEndsTheWaitingPollsOfAMember() {
        for (String group : List.of("a", "b", "c", "d")) {
            String path = "/v1/groups/" + group;
            CompletableFuture<Got> waiting = CompletableFuture.supplyAsync(
                    () -> node.owner().post(path + "/poll", POLL.formatted("idle", 30_000)));
            Await.untilAsserted(() -> node.owner().get(path).has("/members/0/member", "m"));

            node.owner().post(path + "/leave", "{\"member\":\"m\"}").expect(200);

            assertEquals(0, waiting.join().expect(200).json().get("assignment").size());
            assertEquals(0, node.owner().get(path).json().get("members").size());
        }
    }
}
