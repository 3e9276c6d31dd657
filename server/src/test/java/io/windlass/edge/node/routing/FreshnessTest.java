package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.BinaryClient;
import io.windlass.edge.overload.Shed;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads at a node that receives commits late. */
class FreshnessTest {
    private static final String ALICE = "/v1/accounts/alice";
    private static final String TRIAL = "/v1/audit/trial-balance";

    @TempDir
    private Path directory;

    @Test
    void aSessionSeesItsOwnWritesOnEveryNode() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            // given
            Client late = cluster.node("b").client();
            String position = openAlice(cluster);
            // when
            CompletableFuture<Got> byField = startGet(late, ALICE + "?position=" + position);
            CompletableFuture<Got> byHeader = late.startGet(ALICE, "Windlass-Position", "7:1, " + position);
            CompletableFuture<Got> scan = startGet(late, TRIAL + "?position=" + position);
            // then
            late.get(TRIAL).expect(200);
            late.get(ALICE + "?consistency=eventual&position=" + position).expect(404);
            assertFalse(byField.isDone() || byHeader.isDone() || scan.isDone());
            cluster.group(1).catchUp("b");
            byField.join().expect(200);
            byHeader.join().expect(200);
            scan.join().expect(200).has("/partitions/0/position", position);
        }
    }

    @Test
    void aStrongReadSeesWhatWasAcknowledgedToAnybody() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            // given
            Client late = cluster.node("b").client();
            openAlice(cluster);
            // when
            CompletableFuture<Got> strong = startGet(late, ALICE + "?consistency=strong");
            CompletableFuture<Got> scan = startGet(late, TRIAL + "?consistency=strong");
            late.get(TRIAL).expect(200);
            assertFalse(strong.isDone() || scan.isDone());
            cluster.group(1).catchUp("b");
            // then
            strong.join().expect(200);
            scan.join().expect(200).has("/partitions/0/currencies/0/accounts", "1");
        }
    }

    @Test
    void aLateReplicaDeniesNothingThatWasAcknowledged() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            Client late = cluster.node("b").client();
            openAlice(cluster);

            CompletableFuture<Got> read = startGet(late, ALICE);
            Await.until(() -> read.isDone() || cluster.group(1).isAsking("b"));
            cluster.group(1).catchUp("b");

            read.join().expect(200);
            late.get("/v1/accounts/nobody").expect(404);
        }
    }

    @Test
    void aReplicaThatStaysBehindSaysSo() throws Exception {
        long waitNanos = TimeUnit.SECONDS.toNanos(2);
        try (JoinedCluster cluster = new JoinedCluster(directory, 1, waitNanos)) {
            String position = openAlice(cluster);
            Got late = cluster.node("b").client().get(ALICE + "?position=" + position);
            late.problem(503, "replica-behind", "not-executed", "same-id");
            assertEquals("1", late.header("Retry-After"));
        }
    }

    @Test
    void aStrongReadThatFindsNoRoomToWaitIsShedAndTheOthersAreAnswered() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1, JoinedNode.TIMELESS)) {
            // given
            Client late = cluster.node("b").client();
            openAlice(cluster);
            long shedBefore = Shed.COMMANDS.sum();
            int places = JoinedNode.COMMANDS_MAX / 4;
            // when
            List<CompletableFuture<Got>> reads = Stream.generate(() -> startGet(late, ALICE + "?consistency=strong"))
                    .limit(places + 1)
                    .toList();
            Await.until(() -> reads.stream().anyMatch(CompletableFuture::isDone));
            cluster.group(1).catchUp("b");
            // then
            List<Got> refused = reads.stream()
                    .map(CompletableFuture::join)
                    .filter(got -> got.status() != 200)
                    .toList();
            assertEquals(1, refused.size());
            refused.getFirst().problem(503, "overloaded", "not-executed", "same-id");
            assertTrue(Shed.COMMANDS.sum() > shedBefore);
        }
    }

    @Test
    void otherValuesAreRefusedLikeThoseOfOtherFields() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            Client http = cluster.node("a").client();
            for (String query : new String[] {"consistency=maybe", "position=1", "position=a:b"}) {
                http.get(ALICE + "?" + query).problem(400, "invalid-field", "not-executed", "never");
            }
            http.startGet(ALICE, "Windlass-Position", "x")
                    .join()
                    .problem(400, "invalid-field", "not-executed", "never");
        }
    }

    @Test
    void aCallHasTheFieldsAsMembers() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1);
                BinaryClient client = new BinaryClient(cluster.node("b").binaryPort())) {
            // given
            String position = openAlice(cluster);
            cluster.group(1).catchUp("b");
            client.hello("").expect(BinaryClient.HELLO_REPLY);
            // when
            String body = "{\"account_id\":\"alice\",\"position\":\"" + position + "\"";
            ByteBuffer good =
                    client.call(102, body + ",\"consistency\":\"strong\"}").payload();
            ByteBuffer bad =
                    client.call(102, body + ",\"consistency\":\"weak\"}").payload();
            // then
            assertEquals(200, good.getShort(0), () -> text(good));
            assertEquals(400, bad.getShort(0), () -> text(bad));
        }
    }

    /** Opens an account that node b does not know yet; returns its position. */
    private static String openAlice(JoinedCluster cluster) {
        cluster.group(1).delay("b");
        Client leader = cluster.node("a").client();
        return leader.put(ALICE, Bodies.account("customer")).expect(201).at("/last_position");
    }

    private static CompletableFuture<Got> startGet(Client client, String path) {
        return client.startGet(path, "Accept", "application/json");
    }

    private static String text(ByteBuffer payload) {
        return StandardCharsets.UTF_8.decode(payload).toString();
    }
}
