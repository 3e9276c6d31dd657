package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with one replica of each partition: two of them lack whatever a request needs. */
@Tag("full")
class NoReplicaIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final String STRONG = "consistency=strong";

    @TempDir
    private static Path directory;

    private static PlacedNodes nodes;

    @BeforeAll
    static void start() throws IOException {
        nodes = new PlacedNodes(
                directory,
                3,
                "peers.replicas=1",
                "groups.money.partitions=4",
                "groups.live.partitions=3",
                "groups.queue.partitions=3");
        for (MainFlow flow : MainFlow.values()) {
            flow.runToEnd(nodes.client(1 + flow.name().length() % 3), id(flow));
        }
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static String id(MainFlow flow) {
        return flow.name().toLowerCase(Locale.ROOT);
    }

    static String json(String text) {
        return text.replace('\'', '"');
    }

    /** The answer on which all nodes agree. */
    private static Got agreed(String target) {
        Await.untilAsserted(() -> assertEquals(
                1,
                NODES.stream()
                        .map(node -> nodes.client(node).get(target).expect(200).body())
                        .distinct()
                        .count(),
                target));
        return nodes.client(1).get(target);
    }

    @Test
    void everyMainFlowShowsOnEveryNode() {
        for (MainFlow flow : MainFlow.values()) {
            NODES.forEach(node -> flow.awaitEffect(nodes.client(node), id(flow)));
        }
    }

    @Test
    void noRouteFailsOnAnyNodeAndAllNodesGiveReadsTheSameStatus() {
        List<DescribedRoute> routes = new ArrayList<>(
                DescribedRoute.of(nodes.client(1).get("/openapi.json").json()));
        routes.removeIf(route -> route.target().startsWith("/v1/cluster")
                || route.target().startsWith("/v1/keys")
                || route.target().contains("/live"));
        routes.sort(Comparator.comparingInt(
                route -> List.of("PUT", "POST", "GET", "DELETE").indexOf(route.method())));
        List<String> wrong = new ArrayList<>();
        for (DescribedRoute route : routes) {
            List<Integer> statuses = NODES.stream()
                    .map(node -> route.send(nodes.client(node)).status())
                    .toList();
            if (statuses.stream().anyMatch(status -> status >= 500)
                    || (route.method().equals("GET") && Set.copyOf(statuses).size() > 1)) {
                wrong.add(route + " " + statuses);
            }
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void readsOfSeveralPartitionsAgree() {
        String bank = "/v1/accounts/striped";
        nodes.client(1).put(bank, Bodies.account("external")).expect(201);
        for (int i = 0; i < 8; i++) {
            Client http = nodes.client(1 + i % 3);
            http.put("/v1/accounts/saver" + i, Bodies.account("customer")).expect(201);
            assertTrue(http.post("/v1/transfers", Bodies.transfer("striped", "saver" + i, "1.00", "t" + i))
                            .status()
                    < 300);
        }
        assertTrue(nodes.client(2)
                        .post("/v1/transfers", Bodies.transfer("striped", "saver3", "1.00", "t0"))
                        .status()
                >= 400);

        agreed(bank).has("/posted", "-8.00");
        agreed(bank + "/statement").has("/closing/balance", "-8.00");
        agreed("/v1/transfers/t5?from_account=striped").has("/to_account", "saver5");
        agreed("/v1/audit/trial-balance?" + STRONG).has("/balanced", "true");
        agreed("/v1/audit/trial-balance?cut=1:1,2:1,3:1,4:1").has("/balanced", "true");
        assertEquals(
                8, agreed("/v1/accounts?prefix=saver").json().path("accounts").size());
        Stream.of(
                        "/v1/events",
                        "/v1/transfers",
                        "/v1/holds",
                        "/v1/payments",
                        "/v1/sellers",
                        "/v1/audit/journal",
                        "/v1/topics")
                .forEach(NoReplicaIT::agreed);
    }

    @Test
    void aSpreadLeaderboardRanksTheUsersOfAllNodes() {
        nodes.client(1)
                .post("/v1/leaderboards", json("{'id':'world','partition':'hash'}"))
                .expect(201);
        for (int i = 0; i < 9; i++) {
            nodes.client(1)
                    .post("/v1/leaderboards/world/scores", json("{'user':'u" + i + "','score':" + i + "}"))
                    .expect(200);
        }

        agreed("/v1/leaderboards/world?" + STRONG).has("/total", "9").has("/entries/0/user", "u8");
        agreed("/v1/leaderboards/world/users/u3/around").has("/entries/0/user", "u7");
        agreed("/v1/leaderboards/world/seasons");
        agreed("/v1/leaderboards?prefix=world").has("/leaderboards/0/total", "9");
        // The webhook leads to a node, which refuses it; the delivery shows that it was announced.
        String hook = "{'url':'" + nodes.client(1).base() + "/x','events':['leaderboard.*']}";
        nodes.client(1).put("/v1/webhooks/seasons", json(hook)).expect(201);
        nodes.client(2).post("/v1/leaderboards/world/seasons/1/end", "{}").expect(200);
        Client one = nodes.client(1);
        String sent = "/v1/webhooks/seasons/deliveries";
        Await.untilAsserted(() -> one.get(sent).has("/deliveries/0/delivery_id", "1"));
        nodes.client(1).delete("/v1/webhooks/seasons").expect(200);
        nodes.client(3).delete("/v1/leaderboards/world").expect(200);
        Await.untilAsserted(() -> nodes.client(1).get("/v1/leaderboards/world").expect(404));
    }

    @Test
    void allNodesSpreadIdsWithAColonAlike() {
        String shop = json("{'name':'B','latitude':48,'longitude':16}");
        Set<String> partitions = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            for (int node : NODES) {
                Got put =
                        nodes.client(node).put("/v1/businesses/osm:" + i, shop).expect(node == 1 ? 201 : 200);
                partitions.add(put.header("Windlass-Position").split(":", -1)[0]);
            }
        }
        assertEquals(Set.of("1001", "1002", "1003"), partitions);
    }

    @Test
    void aTopicSpreadsOverTheLogsAndAGroupReadsItThroughAnyNode() {
        nodes.client(1).put("/v1/topics/wide", json("{'partitions':6}")).expect(201);
        String messages = IntStream.range(0, 6)
                .mapToObj(i -> "{'partition':" + i + ",'value':'v" + i + "'}")
                .collect(Collectors.joining(",", "{'messages':[", "]}"));
        Got sent = nodes.client(2)
                .post("/v1/topics/wide/messages", json(messages))
                .expect(200)
                .has("/results/4/partition", "4");
        assertEquals(3, sent.header("Windlass-Position").split(",", -1).length);

        agreed("/v1/topics/wide/partitions").has("/partitions/5/end_offset", "1");
        agreed("/v1/topics/wide/partitions/4/messages").has("/messages/0/value", "v4");
        Got polled = nodes.client(3)
                .post("/v1/groups/all/poll", json("{'member':'m','topics':['wide']}"))
                .expect(200);
        assertEquals(6, polled.json().path("messages").size());
        nodes.client(1)
                .post("/v1/groups/all/ack", "{\"receipts\":" + polled.json().findValues("receipt") + "}")
                .has("/counted", "6");
        nodes.client(2).delete("/v1/topics/wide").expect(200);
        nodes.client(3).put("/v1/topics/wide", json("{'partitions':6}")).expect(201);
        agreed("/v1/topics/wide/partitions").has("/partitions/5/end_offset", "0");
    }

    @Test
    void everyNodeStreamsTheChangesOfALeaderboardAndOfATopic() throws Exception {
        nodes.client(1).post("/v1/leaderboards", json("{'id':'shown'}")).expect(201);
        nodes.client(1).put("/v1/topics/shown", json("{'partitions':3}")).expect(201);
        for (int node : NODES) {
            try (Stream<String> ranks = stream(nodes.client(node), "/v1/leaderboards/shown/live");
                    Stream<String> topic = stream(nodes.client(node), "/v1/topics/shown/live")) {
                Iterator<String> messages = topic.iterator();
                await(messages, "begin");
                nodes.client(1)
                        .post("/v1/leaderboards/shown/scores", json("{'user':'n" + node + "','score':1}"))
                        .expect(200);
                nodes.client(1)
                        .post("/v1/topics/shown/messages", json("{'messages':[{'partition':1,'value':'late'}]}"))
                        .expect(200);
                await(ranks.iterator(), "n" + node);
                await(messages, "late");
            }
        }
    }

    @Test
    void theBinaryPortOfEveryNodePaysAndNamesTheLeaders() throws IOException {
        RelayedPorts ports = new RelayedPorts(nodes);
        List<String> payees = IntStream.range(0, 8).mapToObj(i -> "payee" + i).toList();
        nodes.client(1).put("/v1/accounts/till", Bodies.account("external")).expect(201);
        payees.forEach(name -> nodes.client(2)
                .put("/v1/accounts/" + name, Bodies.account("customer"))
                .expect(201));
        for (int node : NODES) {
            ports.pay(node, "till", payees);
            assertEquals(
                    ports.leaders("money", node).stream().map(nodes::binaryPort).toList(), ports.movedPorts(node));
        }
        agreed("/v1/accounts/till").has("/posted", "-0.24");
        payees.forEach(name -> agreed("/v1/accounts/" + name).has("/posted", "0.03"));
    }

    @Test
    void everyNodeNamesTheSameLeadersOfATopicToKafkaClients() throws Exception {
        RelayedPorts ports = new RelayedPorts(nodes);
        nodes.client(1).put("/v1/topics/led", json("{'partitions':3}")).expect(201);
        List<Integer> leaders = ports.kafkaLeaders(1, "led");
        assertEquals(leaders, ports.kafkaLeaders(2, "led"));
        assertEquals(leaders, ports.kafkaLeaders(3, "led"));
        for (int i = 0; i < leaders.size(); i++) {
            String message = json("{'messages':[{'partition':" + i + ",'value':'v'}]}");
            nodes.client(1).post("/v1/topics/led/messages", message).expect(200);
            String position = nodes.client(1)
                    .get("/v1/topics/led/partitions/" + i + "/messages?offset=0")
                    .expect(200)
                    .header("Windlass-Position");
            String log = position.substring(0, position.indexOf(':'));
            for (JsonNode partition : nodes.cluster(1).path("partitions")) {
                assertEquals(
                        partition.path("partition").asText().equals(log),
                        partition.path("group").asText().equals("queue")
                                && partition.path("leader").asInt() == leaders.get(i),
                        position);
            }
        }
    }

    /** A node that pauses for a second loses its links, and the client then sends the file again. */
    @Test
    void everyNodeTakesASettlementFileOfSeveralParts() {
        String head = "type,reference,amount,currency,status,note\n";
        for (int node : NODES) {
            String file = IntStream.range(0, 600)
                    .mapToObj(i -> "charge,unknown-" + i + ",1.00,USD,succeeded," + "n".repeat(1_000) + "\n")
                    .collect(Collectors.joining("", head, ""));
            String target = "/v1/reconciliations?psp=sandbox&date=2020-01-0" + node;
            Client http = nodes.client(node);
            Await.untilAsserted(() -> http.send("POST", target, "text/csv", file)
                    .has("/lines", "600")
                    .has("/mismatches", "600"));
            Await.untilAsserted(() -> {
                Got bad = http.send("POST", target, "text/csv", file + "charge,last,many,USD,succeeded,\n");
                assertTrue(bad.expect(400).body().contains("row 602"), bad.body());
            });
        }
    }

    static Stream<String> stream(Client client, String target) throws Exception {
        return client.http()
                .send(
                        HttpRequest.newBuilder(client.base().resolve(target)).build(),
                        HttpResponse.BodyHandlers.ofLines())
                .body();
    }

    static void await(Iterator<String> lines, String text) {
        String line = lines.next();
        while (!line.contains(text)) {
            line = lines.next();
        }
    }

    @Test
    void everyNodeReadsALocationHistoryAndTheSamplesOfAllNodes() {
        nodes.client(2)
                .post("/v1/locations", json("{'locations':[{'user':'walker','latitude':37.5,'longitude':127}]}"))
                .expect(200);

        for (int node : NODES) {
            Await.untilAsserted(
                    () -> nodes.client(node).get("/v1/users/walker/locations").has("/features/0/type", "Feature"));
            Await.untilAsserted(() -> nodes.client(node)
                    .get("/api/v1/query?query=count(up%7Bjob=%22windlass%22%7D)")
                    .has("/data/result/0/value/1", "3"));
        }
    }

    @Test
    void theBackupOfOneNodeHasTheHistoriesAndSamplesOfAll(@TempDir Path own) throws IOException {
        List<String> users = IntStream.range(0, 9).mapToObj(i -> "saved" + i).toList();
        for (String user : users) {
            nodes.client(1)
                    .post("/v1/locations", json("{'locations':[{'user':'" + user + "','latitude':1,'longitude':2}]}"))
                    .expect(200);
        }
        users.forEach(user -> awaitHistory(nodes.client(1), user));
        String backup = own.resolve("backup").toString();
        int lacking = NODES.stream()
                .filter(node -> Files.exists(nodes.data(node).resolve("metrics/partial")))
                .findFirst()
                .orElseThrow();

        VerbRun.of("backup", "--data", nodes.data(lacking).toString(), "--to", backup)
                .done();
        VerbRun.of("restore", "--from", backup, "--data", own.resolve("1").toString())
                .done();

        try (PlacedNodes restored = new PlacedNodes(
                own, 1, "groups.money.partitions=4", "groups.live.partitions=3", "groups.queue.partitions=3")) {
            users.forEach(user -> awaitHistory(restored.client(1), user));
            for (MainFlow flow : MainFlow.values()) {
                flow.awaitEffect(restored.client(1), id(flow));
            }
        }
    }

    static void awaitHistory(Client node, String user) {
        Await.untilAsserted(() -> node.get("/v1/users/" + user + "/locations").has("/features/0/type", "Feature"));
    }
}
