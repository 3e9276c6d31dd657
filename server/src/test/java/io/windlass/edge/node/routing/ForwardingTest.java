package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.base.client.BinaryClient;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.table.Tables;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.wallet.Purse;
import io.windlass.server.it.wallet.Purse.Order;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers of a node that does not decide. */
class ForwardingTest {
    private static final String TRANSFERS = "/v1/transfers";
    private static final String BATCH = "/v1/transfers/batch";

    @TempDir
    private Path directory;

    @Test
    void aFollowerGivesTheVeryAnswersOfTheLeader() throws Exception {
        // given two clusters, and the same requests to the leader of one and a follower of the
        // other
        List<String> ofLeader;
        List<String> ofFollower;
        try (JoinedCluster cluster = new JoinedCluster(directory.resolve("1"), 1, JoinedNode.TIMELESS)) {
            ofLeader = everything(cluster.node("a"));
            assertEquals(0, cluster.peers.calls());
        }
        // when
        try (JoinedCluster cluster = new JoinedCluster(directory.resolve("2"), 1, JoinedNode.TIMELESS)) {
            ofFollower = everything(cluster.node("b"));
            assertTrue(cluster.peers.calls() > 10, "nothing was forwarded");
        }
        // then
        assertEquals(String.join("\n", ofLeader), String.join("\n", ofFollower));
    }

    @Test
    void anAnswerThatCannotBeReadIsAnUnknownOutcomeAndTheSameIdTells() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            Client follower = cluster.node("b").client();
            follower.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            follower.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            // given a leader whose answers this node cannot read
            cluster.peers.garble("a", true);
            String transfer = transfer("t-1", "bank", "alice", "25.00");
            for (int i = 0; i < 2; i++) {
                // when
                Got got = follower.post(TRANSFERS, transfer);
                // then
                got.problem(500, "internal-error", "unknown", "same-id");
                follower.post(BATCH, "{\"transfers\":[" + transfer + "]}")
                        .expect(200)
                        .has("/results/0/status", "PENDING")
                        .has("/results/0/code", "internal-error");
            }
            cluster.peers.garble("a", false);
            follower.post(TRANSFERS, transfer).expect(200).has("/to_balance", "25.00");
        }
    }

    @Test
    void theTransfersOfOneTurnShareACallAndEachGetsItsOwnAnswer() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            JoinedNode follower = cluster.node("b");
            follower.client()
                    .put("/v1/accounts/bank", Bodies.account("external"))
                    .expect(201);
            follower.client()
                    .put("/v1/accounts/alice", Bodies.account("customer"))
                    .expect(201);
            int before = cluster.peers.calls();
            Map<String, Boolean> accepted = new ConcurrentHashMap<>();

            follower.run(() -> List.of("alice", "nobody", "bank")
                    .forEach(to -> pay(
                            follower, JoinedNode.FEATURES.get(0), to, reply -> accepted.put(to, reply.isAccepted()))));

            Await.until(() -> accepted.size() == 3);
            assertEquals(Map.of("alice", true, "nobody", false, "bank", false), accepted);
            assertEquals(before + 1, cluster.peers.calls());
        }
    }

    private static <S> void pay(JoinedNode node, Feature<S> wallet, String to, Consumer<Reply> onReply) {
        Endpoint<S> endpoint = wallet.endpoints().stream()
                .filter(one -> (one.method() + " " + one.path()).equals("POST " + TRANSFERS))
                .findFirst()
                .orElseThrow();
        SharedTable currencies = node.service.shared(
                SharingFeature.sharedOf(wallet, wallet.state(new Tables(wallet.tables()).committed()))
                        .getClass());
        Map<String, Object> fields = new JsonObject(transfer("to-" + to, "bank", to, "1.00")).getMap();
        Request request = ((Read.Good<Request>) ReadRequest.read(0, currencies, endpoint.fields(), fields)).value();
        node.service.call(wallet, endpoint.verb(), request, onReply);
    }

    /** One of each: single, batch, lines and packed; done, refused, repeated, malformed. */
    private static List<String> everything(JoinedNode node) throws IOException {
        Client http = node.client();
        List<Got> answers = new ArrayList<>();
        answers.add(http.put("/v1/accounts/bank", Bodies.account("external")));
        answers.add(http.put("/v1/accounts/alice", Bodies.account("customer")));
        answers.add(http.put("/v1/accounts/alice", Bodies.account("customer")));
        answers.add(http.put("/v1/accounts/alice", Bodies.account("external")));
        answers.add(http.put("/v1/currencies/WND", "{\"scale\":3,\"name\":\"Winds\"}"));
        answers.add(http.post(TRANSFERS, transfer("t-1", "bank", "alice", "25.00")));
        answers.add(http.post(TRANSFERS, transfer("t-1", "bank", "alice", "25.00")));
        answers.add(http.post(TRANSFERS, transfer("t-1", "bank", "alice", "26.00")));
        answers.add(http.post(TRANSFERS, transfer("t-2", "alice", "bank", "99.00")));
        answers.add(http.post(TRANSFERS, transfer("t-3", "alice", "nobody", "1.00")));
        answers.add(http.post(TRANSFERS, transfer("t-4", "alice", "alice", "1.00")));
        answers.add(http.post("/v1/accounts/alice/limit", "{\"overdraft_limit\":\"1.005\"}"));
        answers.add(http.post("/v1/accounts/nobody/close", "{}"));
        String several = String.join(
                ",",
                transfer("t-5", "alice", "bank", "1.00"),
                transfer("t-5", "alice", "bank", "1.00"),
                transfer("t-6", "alice", "bank", "100.00"),
                transfer("t-7", "alice", "bank", "0.001"),
                transfer("t-8", "alice", "b\\u0061nk", "2.00"));
        answers.add(http.post(BATCH, "{\"transfers\":[" + several + "]}"));
        answers.add(http.send("POST", BATCH, "application/x-ndjson", several.replace("},", "}\n")));
        List<String> told = new ArrayList<>();
        for (Got got : answers) {
            told.add(got.status()
                    + " "
                    + got.header("Windlass-Position")
                    + " "
                    + got.header("Idempotency-Replayed")
                    + " "
                    + got.body());
        }
        told.add(packed(node));
        return told;
    }

    /** The results of a frame with a transfer, its repetition and one that is too large. */
    private static String packed(JoinedNode node) throws IOException {
        try (Purse purse = Purse.of(node.binaryPort(), "")) {
            List<Order> orders = List.of(
                    new Order(1, "bank", "alice", 500),
                    new Order(1, "bank", "alice", 500),
                    new Order(2, "alice", "bank", 50_000));
            return purse.transfer(orders).stream()
                    .map(result -> HexFormat.of().formatHex(BinaryClient.bytes(result.bytes())))
                    .collect(Collectors.joining("\n"));
        }
    }

    /** A transfer of dollars. */
    private static String transfer(String id, String from, String to, String amount) {
        return Bodies.transfer(from, to, amount, id);
    }
}
