package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.edge.access.Caller;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.edge.request.SingleRequests;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JSON transfers stay packed on two partitions, and between nodes. */
class PackedRequestsTest {
    private static final String TRANSFERS = "/v1/transfers";
    private static final String ANN = Slots.idIn(0, 0, 2);
    private static final String BOB = idBeside(ANN, "bob");
    private static final String FAR = Slots.idIn(0, 1, 2);

    /** An option leads a request to the general reader; this one changes nothing else. */
    private static final String UNPACKED = "\"strategy\":\"saga\",";

    @TempDir
    private Path directory;

    @Test
    void everyNodeAnswersAsTheGeneralReaderOfTheLeaderDoes() throws Exception {
        String expected = answers("a", UNPACKED);

        assertEquals(expected, answers("a", ""));
        assertEquals(expected, answers("b", ""));
    }

    @Test
    void theLeaderRendersNoSuccessOfPackedItems() throws Exception {
        try (JoinedCluster cluster = start()) {
            Client follower = cluster.node("b").client();

            for (String payee : List.of(BOB, FAR)) {
                follower.post(TRANSFERS, Bodies.transfer(ANN, payee, "1.00", payee))
                        .expect(200);
                assertEquals(38, cluster.peers.answerBytes);
            }
        }
    }

    @Test
    void aStuckPartitionHoldsUpOnlyTheRequestsOfATurnThatNeedIt() throws Exception {
        for (String node : List.of("a", "b")) {
            try (JoinedCluster cluster = start()) {
                cluster.group(2).stick();
                String local = Bodies.transfer(BOB, ANN, "1.00", "local");
                String crossing = Bodies.transfer(ANN, FAR, "90.00", "crossing");
                String stuck = Bodies.transfer(FAR, ANN, "1.00", "stuck");
                String lacking = Bodies.transfer(ANN, BOB, "50.00", "lacking");

                Map<String, Reply> replies = inOneTurn(cluster.node(node), List.of(crossing, stuck, local));
                Await.until(() -> replies.containsKey(local) && cluster.group(2).stuck() > 0);
                Await.until(() -> cluster.node("a")
                        .client()
                        .get("/v1/accounts/" + ANN)
                        .at("/held")
                        .equals("90.00"));
                Map<String, Reply> later = inOneTurn(cluster.node(node), List.of(lacking, local));
                Await.until(() -> later.size() == 2);

                assertEquals(Set.of(local), replies.keySet());
                assertTrue(later.get(local).isAccepted());
                assertTrue(SingleRequests.isHandedBack(later.get(lacking)));
                CompletableFuture<Got> alone = cluster.node(node).client().startPost(TRANSFERS, lacking);
                cluster.group(2).lead("c");
                alone.join().expect(422).has("/code", "insufficient-funds");
                Await.until(() -> replies.size() == 3);
            }
        }
    }

    @Test
    void aTransferToAStuckPartitionIsPendingOnEveryNode() throws Exception {
        try (JoinedCluster cluster = start(TimeUnit.SECONDS.toNanos(4))) {
            cluster.group(2).stick();

            List<CompletableFuture<Got>> answers = Stream.of("a", "b")
                    .map(node -> cluster.node(node)
                            .client()
                            .startPost(Bodies.TRANSFER_PATH, Bodies.transfer(ANN, FAR, "1.00", node)))
                    .toList();

            answers.forEach(one -> one.join().expect(202).has("/status", "PENDING"));
            assertTrue(cluster.peers.forms.contains(RequestHeader.Form.ITEMS));
            cluster.group(2).lead("c");
            Client http = cluster.node("a").client();
            Await.until(() -> http.get("/v1/accounts/" + ANN).at("/posted").equals("-2.00"));
        }
    }

    @Test
    void singleTransfersTakeTheRoomInWhichBatchesWouldWait() throws Exception {
        try (JoinedCluster cluster = start(1, TimeUnit.HOURS.toNanos(1))) {
            int count = JoinedNode.COMMANDS_MAX - 100;
            String batch = IntStream.range(0, count)
                    .mapToObj(i -> Bodies.transfer(ANN, BOB, "0.01", "batched-" + i))
                    .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
            cluster.group(1).stick();
            var _ = cluster.node("a").client().startPost(TRANSFERS + "/batch", batch);
            Await.until(() -> cluster.group(1).stuck() > 0);

            inOneTurn(
                    cluster.node("a"),
                    IntStream.range(count, JoinedNode.COMMANDS_MAX)
                            .mapToObj(i -> Bodies.transfer(ANN, BOB, "0.01", "single-" + i))
                            .toList());

            Await.until(() -> cluster.node("a").service.isFull(JoinedNode.FEATURES.get(0), true));
        }
    }

    @Test
    void freezesAreAdmittedWhileTheQueueOfTheLeaderRefusesTransfers() throws Exception {
        try (JoinedCluster cluster = start(1, TimeUnit.HOURS.toNanos(1))) {
            JoinedNode leader = cluster.node("a");
            cluster.group(1).stick();
            inOneTurn(
                    leader,
                    IntStream.range(0, JoinedNode.COMMANDS_MAX)
                            .mapToObj(i -> Bodies.transfer(ANN, BOB, "0.01", "single-" + i))
                            .toList());
            Await.until(() -> leader.service.isFull(JoinedNode.FEATURES.get(0), true));

            for (int i = 0; i < JoinedNode.COMMANDS_MAX; i++) {
                Client http = cluster.node(i < JoinedNode.COMMANDS_MAX - 10 ? "a" : "b")
                        .client();
                var _ = http.startPost("/v1/accounts/" + ANN + "/freeze", "{\"direction\":\"debit\"}");
            }

            Await.until(() -> leader.service.isFull(JoinedNode.FEATURES.get(0), false));
        }
    }

    private static Map<String, Reply> inOneTurn(JoinedNode node, List<String> bodies) {
        SingleRequests<?> singles = singles(JoinedNode.FEATURES.get(0), node);
        Map<String, Reply> replies = new ConcurrentHashMap<>();
        Caller caller = Caller.node(0);
        node.run(() -> bodies.forEach(body -> singles.offer(
                caller,
                body.getBytes(StandardCharsets.UTF_8),
                Optional.empty(),
                Optional.empty(),
                reply -> replies.put(body, reply))));
        return replies;
    }

    private static <S> SingleRequests<S> singles(Feature<S> wallet, JoinedNode node) {
        return wallet.endpoints().stream()
                .flatMap(endpoint -> SingleRequests.of(wallet, endpoint, node.service).stream())
                .findFirst()
                .orElseThrow();
    }

    private String answers(String node, String option) throws Exception {
        List<Got> answers = new ArrayList<>();
        try (JoinedCluster cluster = start()) {
            Client http = cluster.node(node).client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            for (String body : bodies(option, 1)) {
                answers.add(http.post(TRANSFERS, body));
                JsonObject sent = new JsonObject(body);
                String path = TRANSFERS + "/" + sent.getString("transaction_id");
                String query = "?consistency=strong&from_account=" + sent.getString("from_account");
                answers.add(http.get(path + query));
                answers.add(http.get(path + "/phases" + query));
            }
            for (String body : bodies(option, 2)) {
                answers.add(http.post(TRANSFERS + "/batch", "{\"transfers\":[{}," + body + "]}"));
            }
        }
        answers.get(0).expect(200);
        return answers.stream()
                .map(got -> got.status() + " " + got.header("Windlass-Position") + " " + got.isReplay() + got.body())
                .collect(Collectors.joining("\n"));
    }

    /** To each kind of payee: done, repeated, changed, too large, described, and from a striped account. */
    private static List<String> bodies(String option, int series) {
        String note = "{\"description\":\"Miete M\u00e4rz\",\"metadata\":{\"k\":\"v\"},";
        List<String> bodies = new ArrayList<>();
        for (String payee : List.of(BOB, FAR, "bank", idBeside(ANN, "nobody"), idBeside(FAR, "nobody"))) {
            String id = new UUID(series, bodies.size()).toString();
            bodies.add(Bodies.transfer(ANN, payee, "1.00", id));
            bodies.add(Bodies.transfer(ANN, payee, "1.00", id));
            bodies.add(Bodies.transfer(ANN, payee, "2.00", id));
            bodies.add(Bodies.transfer(ANN, payee, "1.00", "text-" + id));
            bodies.add(Bodies.transfer(ANN, payee, "500.00", "large-" + id));
            bodies.add(Bodies.transfer(ANN, payee, "1.00", "noted-" + id).replace("{", note));
            bodies.add(Bodies.transfer("bank", payee, "1.00", "striped-" + series));
        }
        return bodies.stream().map(body -> "{" + option + body.substring(1)).toList();
    }

    /** No command times out. */
    private JoinedCluster start() throws Exception {
        return start(JoinedNode.TIMELESS);
    }

    private JoinedCluster start(long waitNanos) throws Exception {
        return start(2, waitNanos);
    }

    private JoinedCluster start(int partitions, long waitNanos) throws Exception {
        JoinedCluster cluster = new JoinedCluster(Files.createTempDirectory(directory, ""), partitions, waitNanos);
        for (int partition = 1; partition <= partitions; partition++) {
            cluster.node("a").raiseFormat(partition);
        }
        List.of("a", "b").forEach(node -> cluster.node(node).service.format().reached(FormatFeature.NEWEST));
        Client http = cluster.node("a").client();
        for (String id : List.of(ANN, BOB, FAR)) {
            http.put("/v1/accounts/" + id, "{\"currency\":\"USD\",\"overdraft_limit\":\"99\"}")
                    .expect(201);
        }
        return cluster;
    }

    private static String idBeside(String other, String prefix) {
        return IntStream.range(0, 100)
                .mapToObj(number -> prefix + number)
                .filter(id -> Route.of(0, id, other).partition(2).isPresent())
                .findFirst()
                .orElseThrow();
    }
}
