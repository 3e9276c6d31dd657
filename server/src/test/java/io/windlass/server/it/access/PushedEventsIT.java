package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.PlacedNodes;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams have the rows of the paged route. */
@Tag("full")
class PushedEventsIT {
    private static final List<String> ACCOUNTS = List.of("ann", "bob", "cy", "dee");
    private static final List<String> TYPES = List.of(
            "",
            "types=transfer.*,hold.*,account.*",
            "types=transfer.succeeded",
            "types=Transferred,TransferNoted,GroupMoved,AccountFrozen,transfer.*");
    private static final List<String> NOTES = List.of(
            "",
            ",'description':'order 7'",
            ",'description':'\\'a\\\\b\\' \\u00e9\\ud83d\\ude00','metadata':{'b':'/','a':'\\u20ac'}",
            ",'metadata':{'date':'2026-01-31'}");

    @TempDir
    private Path data;

    private int ids;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void everyFilterOfEveryTenantGetsItsRowsOnce(int partitions) throws IOException {
        try (KeyedNode node = new KeyedNode(data, launch -> launch.with("groups.money.partitions=" + partitions))) {
            List<Client> tenants = List.of(node.owner(), node.key(7, "read", "write", "operate"));
            List<OpenEvents> streams = new ArrayList<>();
            for (String types : TYPES) {
                for (String account : List.of("", "account_id=ann&", "account_id=dee&")) {
                    tenants.forEach(tenant -> streams.add(new OpenEvents(tenant, account + types)));
                }
            }
            tenants.forEach(PushedEventsIT::open);
            for (int round = 0; round < 2; round++) {
                tenants.forEach(this::trade);
                assertAllEqualPages(streams);
            }
            streams.forEach(OpenEvents::close);
        }
    }

    @Test
    void aClientThatStallsMissesNothingAndHoldsUpNoOther() throws IOException {
        try (KeyedNode node = new KeyedNode(
                data, launch -> launch.withVariable("JDK_JAVA_OPTIONS=-Xmx200m").with("memory.parts=replies=1%"))) {
            Client http = node.owner();
            open(http);
            try (OpenEvents stalled = new OpenEvents(http, "");
                    OpenEvents other = new OpenEvents(http, "account_id=cy")) {
                for (int i = 0; i < 30; i++) {
                    String batch = Stream.generate(() -> Bodies.transfer("ann", "bob", "0.01", "b" + ids++) + "\n")
                            .limit(999)
                            .collect(Collectors.joining());
                    http.send("POST", "/v1/transfers/batch", "application/x-ndjson", batch)
                            .expect(200);
                    post(http, "/v1/transfers", leg("cy", "dee", "1")).expect(200);
                    assertEquals(1, other.assertEqualsPages());
                }
                assertEquals(30_000, stalled.assertEqualsPages());
                trade(http);
                assertTrue(stalled.assertEqualsPages() > 0);
            }
            Await.until(() -> http.get("/metrics")
                    .body()
                    .lines()
                    .anyMatch(line -> line.matches("windlass_memory_used_bytes.*\"replies\".* 0.0")));
        }
    }

    @Test
    void streamsOnFollowersGoOnAfterTheLeaderHasStopped() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(data, 3, "groups.money.partitions=1")) {
            open(nodes.client(1));
            int leader = nodes.cluster(1).at("/partitions/0/leader").asInt();
            List<Client> others = List.of(nodes.client(leader % 3 + 1), nodes.client((leader + 1) % 3 + 1));
            List<OpenEvents> streams =
                    others.stream().map(http -> new OpenEvents(http, "")).toList();
            trade(others.get(0));
            nodes.stop(leader);
            Await.until(() ->
                    post(others.get(0), "/v1/transfers", leg("cy", "dee", "1")).status() == 200);
            trade(others.get(0));
            assertAllEqualPages(streams);
            streams.forEach(OpenEvents::close);
        }
    }

    @Test
    void aFollowerResumesAfterAnEventThatItHasNotAppliedYet() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(data, 3, "groups.money.partitions=1")) {
            open(nodes.client(1));
            int number = nodes.cluster(1).at("/partitions/0/leader").asInt();
            Client leader = nodes.client(number);
            Client follower = nodes.client(number % 3 + 1);
            List<String> reads = List.of(
                    "/v1/events?from=", "/v1/accounts/ann/balance?at_position=", "/v1/audit/trial-balance?cut=");
            for (int i = 0; i < 200; i++) {
                String position = post(leader, "/v1/transfers", leg("ann", "bob", "1"))
                        .expect(200)
                        .at("/position");
                if (i % 2 == 0) {
                    new OpenEvents(follower, "", position).close();
                } else {
                    follower.get(reads.get(i % reads.size()) + position).expect(200);
                }
            }
            reads.forEach(
                    read -> follower.get(read + "1:9999").problem(400, "unknown-position", "not-executed", "never"));
        }
    }

    @Test
    void theBalancesOfEveryNodeHaveAllThatWasAcknowledgedAndSumToZero() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(data, 3, "peers.replicas=2", "groups.money.partitions=3")) {
            open(nodes.client(1));
            String accounts = NoReplicaIT.json("{'accounts':['ann','bob','cy','dee']}");
            for (int i = 1; i <= 60; i++) {
                String legs = "'legs':[{" + leg("ann", "bob", "1") + "},{" + leg("cy", "dee", "1") + "}]";
                post(nodes.client(1 + i % 3), "/v1/transfers/group", legs).expect(200);
                nodes.client(1 + i / 3 % 3)
                        .plain()
                        .post("/v1/balances/query", accounts)
                        .expect(200)
                        .has("/balances/0/posted", -i + ".00")
                        .has("/balances/1/posted", i + ".00")
                        .has("/balances/2/posted", -i + ".00")
                        .has("/balances/3/posted", i + ".00")
                        .has("/estimated", "");
            }
            nodes.client(1)
                    .post("/v1/balances/query?consistency=eventual", accounts)
                    .has("/estimated", "true");
        }
    }

    @Test
    void aNodeWithoutAReplicaStreamsTooAndWaitsWhileThePartitionIsUnavailable() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(data, 3, "peers.replicas=1", "groups.money.partitions=1")) {
            List<OpenEvents> streams = Stream.of(1, 2, 3)
                    .map(node -> new OpenEvents(nodes.client(node), ""))
                    .toList();
            open(nodes.client(1));
            trade(nodes.client(2));
            assertAllEqualPages(streams);
            int holder = nodes.cluster(1).at("/partitions/0/leader").asInt();
            Client other = nodes.client(holder % 3 + 1);
            nodes.stop(holder);
            // The stream has been refused too by the time of the second answer.
            other.plain().get("/v1/events").expect(503);
            other.plain().get("/v1/events").expect(503);
            nodes.start(holder);
            Await.until(
                    () -> post(other, "/v1/transfers", leg("cy", "dee", "1")).status() == 200);
            assertAllEqualPages(List.of(streams.get(holder % 3)));
            streams.forEach(OpenEvents::close);
        }
    }

    private static void assertAllEqualPages(List<OpenEvents> streams) {
        streams.forEach(stream -> assertTrue(stream.assertEqualsPages() > 0));
    }

    private static void open(Client http) {
        for (String account : ACCOUNTS) {
            http.put("/v1/accounts/" + account, NoReplicaIT.json("{'currency':'USD','overdraft_limit':'9999'}"))
                    .expect(201);
        }
    }

    /** Ends with transfers, whose answers come after their last event. */
    private void trade(Client http) {
        http.post("/v1/accounts/dee/freeze", NoReplicaIT.json("{'direction':'both','reason':'test'}"))
                .expect(200);
        http.post("/v1/accounts/dee/unfreeze", "{}").expect(200);
        // These two share one of three partitions, in both tenants.
        post(http, "/v1/transfers", leg("bob", "dee", "1")).expect(200);
        for (String to : ACCOUNTS.subList(1, ACCOUNTS.size())) {
            String hold = "/v1/holds/t" + ids;
            assertTrue(post(http, "/v1/holds", leg("ann", to, "5")).status() < 300);
            post(http, hold + "/capture", "'from_account':'ann','amount':'2'").expect(200);
            post(http, hold + "/void", "'from_account':'ann'").expect(200);
            post(http, "/v1/transfers/group", "'legs':[{" + leg("ann", to, "3") + "},{" + leg(to, "ann", "1") + "}]")
                    .expect(200);
            assertTrue(post(http, "/v1/transfers", leg("ann", to, "99999")).status() >= 400);
        }
        String open = "/v1/holds/t" + ids;
        assertTrue(post(http, "/v1/holds", "'from_account':'ann','amount':'5','currency':'USD'")
                        .status()
                < 300);
        post(http, open + "/capture", "'from_account':'ann','to_account':'dee'").expect(200);
        for (String to : ACCOUNTS.subList(1, ACCOUNTS.size())) {
            NOTES.forEach(note ->
                    post(http, "/v1/transfers", leg("ann", to, "0.05") + note).expect(200));
            http.post("/v1/transfers", Bodies.transfer(to, "ann", "120", new UUID(1, ids++).toString()))
                    .expect(200);
        }
    }

    private Got post(Client http, String path, String members) {
        return http.post(path, NoReplicaIT.json("{'transaction_id':'t" + ids++ + "'," + members + "}"));
    }

    private static String leg(String from, String to, String amount) {
        return "'from_account':'%s','to_account':'%s','amount':'%s','currency':'USD'".formatted(from, to, amount);
    }
}
