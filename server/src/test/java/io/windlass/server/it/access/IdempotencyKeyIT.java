package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code Idempotency-Key} means one thing on every writing route. */
class IdempotencyKeyIT {
    private static final String HEADER = "Idempotency-Key";
    private static final String JSON = "application/json";
    private static final String LINES = "application/x-ndjson";
    private static final String BATCH = "/v1/transfers/batch";
    private static final String BUSINESSES = "/v1/businesses";
    private static final String CAFE = "{'name':'Cafe','latitude':48.2,'longitude':16.3}";
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());

    @TempDir
    private static Path data;

    private static LocalNode node;
    private static Client owner;

    @BeforeAll
    static void start() throws IOException {
        String line = OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        node = new LocalNode(data, List.of("http.keys=" + line));
        owner = as(OWNER.text());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Client as(String key) {
        return node.client().withKey(key);
    }

    private static Client tenant(int number) {
        String wish = "{'name':'test','tenant':" + number + ",'grants':['read','write','operate']}";
        return as(owner.post("/v1/keys", wish.replace('\'', '"')).expect(201).at("/key"));
    }

    private static Got post(Client client, String path, String body, String key) {
        return send(client, "POST", path, JSON, body.replace('\'', '"'), key);
    }

    private static Got send(Client client, String method, String path, String type, String body, String key) {
        return client.send(method, path, type, body, HEADER, key);
    }

    private static void openAccounts(Client client) {
        client.put("/v1/accounts/bank", "{\"currency\":\"USD\",\"kind\":\"external\"}")
                .expect(201);
        client.put("/v1/accounts/potter", "{\"currency\":\"USD\"}").expect(201);
    }

    private static String transfer(String id) {
        return "{'from_account':'bank','to_account':'potter','amount':'1.00','currency':'USD','transaction_id':'%s'}"
                .formatted(id)
                .replace('\'', '"');
    }

    private static Got pay(Client client, String id, String key) {
        return post(client, BATCH, "{'transfers':[" + transfer(id) + "]}", key);
    }

    private static void assertMismatch(Got got) {
        got.problem(422, "idempotency-mismatch", "not-executed", "new-id");
    }

    /** A route whose example is refused shows its guard by the notes that it logs. */
    @Test
    void everyWritingRouteRepeatsItsFirstAnswerAndRefusesAnotherRequest() {
        Client client = tenant(2);
        List<DescribedRoute> routes = DescribedRoute.of(
                        owner.get("/openapi.json").json())
                .stream()
                .filter(route -> !route.method().equals("GET") && route.grant().contains(":"))
                // These would call the outside with their examples.
                .map(route -> route.toString().matches("PUT /v1/(webhooks|psp)/.*") ? withoutBody(route) : route)
                // An alias shares its keys with the route that it stands for.
                .map(route -> route.target().endsWith("/balance-transfer") ? withOwnId(route) : route)
                .sorted(Comparator.comparingInt(
                        route -> List.of("PUT", "POST", "DELETE").indexOf(route.method())))
                .toList();
        List<String> unguarded = new ArrayList<>();
        int executed = 0;
        for (DescribedRoute route : routes) {
            String key = Stream.of(
                            "transaction_id",
                            "event_id",
                            "refund_id",
                            "payout_id",
                            "payment_id",
                            "change_id",
                            "message_id",
                            "idempotency_key")
                    .filter(route.members()::has)
                    .map(id -> route.body().contains("own-id")
                            ? "own-id"
                            : route.members().get(id).asText())
                    .findFirst()
                    .orElse(route.target().endsWith("/dated-batch") ? "dated" : "walk");
            long before = notes();
            Got first = send(client, route.method(), route.target(), JSON, route.body(), key);
            boolean isExecuted = first.status() < 300 && !first.body().contains("MALFORMED");
            boolean isFinal = isExecuted || first.body().contains("\"outcome\":\"rejected\"");
            // A key that is freed has two notes.
            if (notes() - before < (isFinal ? 1 : 2)) {
                unguarded.add(route.toString());
            } else if (isFinal) {
                executed++;
                assertBound(client, route, key, first);
            }
        }
        assertEquals(
                routes.stream()
                        .filter(route -> route.grant().endsWith(":read")
                                && !route.grant().startsWith("queue"))
                        .map(DescribedRoute::toString)
                        .toList(),
                unguarded);
        assertTrue(executed > 60, executed + " of " + routes.size());
    }

    /** Counts the notes in all logs. */
    private static long notes() {
        return owner.get("/metrics")
                .expect(200)
                .body()
                .lines()
                .filter(line -> line.contains("KeyNoted"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static DescribedRoute withOwnId(DescribedRoute route) {
        String body = route.body().replace(route.members().get("transaction_id").asText(), "own-id");
        return new DescribedRoute(route.method(), route.target(), body, route.grant(), 0, route.members());
    }

    private static DescribedRoute withoutBody(DescribedRoute route) {
        return new DescribedRoute(route.method(), route.target(), "", route.grant(), 0, route.members());
    }

    private static void assertBound(Client client, DescribedRoute route, String key, Got first) {
        String other = route.target() + (route.target().contains("?") ? "&" : "?") + "other=1";
        assertEquals(
                422,
                send(client, route.method(), other, JSON, route.body(), key).status(),
                route::toString);
        if (!route.method().equals("DELETE")) {
            assertMismatch(send(client, route.method(), route.target(), JSON, "{\"other\":1}", key));
        }
        Got again = send(client, route.method(), route.target(), JSON, route.body(), key);
        if (route.target().matches("/v1/(payments|payouts|payments/.*/refunds)")) {
            // Their ids answer with the current state.
            again.expect(200);
        } else {
            assertEquals(first.status(), again.status(), route::toString);
            assertEquals(withoutMarks(first), withoutMarks(again), route::toString);
        }
    }

    private static String withoutMarks(Got got) {
        return got.body().replaceAll(",\"(replayed|duplicate)\":\\w+", "");
    }

    @Test
    void aJobThatRunsAgainWithFreshIdsPaysOnce() {
        Client client = tenant(3);
        openAccounts(client);
        pay(client, "a", "job").has("/results/0/status", "SUCCEEDED");
        assertMismatch(pay(client, "b", "job"));
        assertMismatch(post(client, "/v1/transfers/dated-batch", "{'transfers':[" + transfer("b") + "]}", "job"));
        String lines =
                IntStream.range(0, 12_000).mapToObj(i -> transfer("t" + i)).collect(Collectors.joining("\n"));

        assertEquals(
                12_000,
                send(client, "POST", BATCH, LINES, lines, "stream")
                        .body()
                        .lines()
                        .count());
        assertMismatch(send(client, "POST", BATCH, LINES, lines.replace("t11999", "fresh"), "stream"));

        client.get("/v1/accounts/potter/balance").has("/posted", "12001.00");
    }

    @Test
    void aRetryMayBeSpelledDifferentlyAndARefusedRequestCorrected() {
        Client client = tenant(4);
        for (int i = 0; i < 5; i++) {
            post(client, BUSINESSES, "{'name':", "k").expect(400);
        }
        Got first = post(client, BUSINESSES, CAFE, "k").expect(201);

        Got again = post(client, BUSINESSES, "{'longitude':16.3, 'latitude':48.2, 'name':'Cafe'}", "\"k\"");

        assertTrue(again.expect(201).isReplay());
        assertEquals(first.body(), again.body());
        assertEquals(first.header("Windlass-Position"), again.header("Windlass-Position"));
        post(client, BUSINESSES, CAFE.replace("48.2", "48.3"), "k").has("/differs/0", "latitude");
    }

    @Test
    void anAnswerReachesNeitherAnotherTenantNorAnotherApiKey() {
        String wish = "{'name':'reader','grants':['read']}";
        Client client = tenant(5);
        String secret = post(client, "/v1/keys", wish, "k").expect(201).at("/key");

        post(client, "/v1/keys", wish, "k").has("/key", secret);
        post(tenant(5), "/v1/keys", wish, "k").problem(409, "answer-lost", "unknown", "never");
        assertNotEquals(
                secret, post(tenant(6), "/v1/keys", wish, "k").expect(201).at("/key"));
    }

    @Test
    void aRetryGetsItsFirstTokenForAsLongAsThatIsValid() {
        Client client = tenant(10);
        String first = post(client, "/v1/tokens?user=ann", "", "k").expect(201).at("/token");

        assertTrue(post(client, "/v1/tokens?user=ann", "", "k")
                .has("/token", first)
                .isReplay());
        assertMismatch(post(client, "/v1/tokens?user=ben", "", "k"));

        client.post("/v1/users/ann/sign-out", "{}").expect(200);
        Got next = post(client, "/v1/tokens?user=ann", "", "k").expect(201);
        as(next.at("/token")).get("/v1/whoami").expect(200);
        assertEquals("true", next.header("Idempotency-Ignored"));
    }

    @Test
    void aRouteThatKeepsNoKeySaysSo() {
        assertEquals("true", post(owner, "/v1/cluster/handover", "", "k").header("Idempotency-Ignored"));
        assertEquals("", post(tenant(11), BUSINESSES, CAFE, "k").header("Idempotency-Ignored"));
    }

    @Test
    void simultaneousDuplicatesAreExecutedOnce() {
        Client client = tenant(7);
        List<CompletableFuture<Got>> all = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> Await.until(() -> post(client, BUSINESSES, CAFE, "k"), got -> got.status() != 504),
                        task -> new Thread(task).start()))
                .limit(8)
                .toList();

        assertEquals(
                1,
                all.stream().filter(one -> !one.join().expect(201).isReplay()).count());
    }

    @Test
    void aPollGetsItsMessagesAgainUnlessTheyAreTooLargeToKeep() {
        Client client = tenant(8);
        client.put("/v1/topics/t", "{\"partitions\":1}").expect(201);
        String poll = "{'topics':['t'],'member':'m','share':'messages','wait_ms':5000}";
        Random random = new Random(1);
        for (int count = 1; count <= 3; count++) {
            for (int i = 0; i < count; i++) {
                byte[] noise = new byte[110_000];
                random.nextBytes(noise);
                String body = "{'messages':[{'value':'" + Base64.getEncoder().encodeToString(noise) + "'}]}";
                post(client, "/v1/topics/t/messages", body, count + "-" + i).expect(200);
            }
            Got first = post(client, "/v1/groups/g/poll", poll, "k" + count).expect(200);

            Got again = post(client, "/v1/groups/g/poll", poll, "k" + count);

            assertEquals(count, first.json().path("messages").size());
            assertTrue(again.body().contains(count == 1 ? first.body() : "answer-lost"));
        }
    }

    @Test
    void anUploadIsComparedUpToItsLastByte() {
        Client client = tenant(9);
        String path = "/v1/reconciliations?psp=sandbox";
        String file = IntStream.range(0, 3_000)
                .mapToObj(i -> "charge," + "p".repeat(50) + i + ",1.00,USD,succeeded,2026-01-01T00:00:00Z")
                .collect(Collectors.joining("\n", "type,reference,amount,currency,status,created_at\n", "\n"));
        Got first = send(client, "POST", path, "text/csv", file, "k").expect(201);
        first.has("/lines", "3000");

        assertEquals(
                first.body(), send(client, "POST", path, "text/csv", file, "k").body());
        assertMismatch(send(client, "POST", path, "text/csv", file.replace("2999,1", "2999,2"), "k"));
    }

    @Test
    @Tag("release")
    void keysOutlastASplitAndTheLossAndRestartOfEachNode(@TempDir Path directory) throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet")) {
            Client client = nodes.client(1);
            Await.until(() -> client.get("/v1/info").at("/format").equals("" + FormatFeature.NEWEST));
            openAccounts(client);
            String path = "/v1/accounts/potter/metadata";
            Map<String, String> answers = new TreeMap<>();
            for (String key : List.of("a", "b", "c", "d")) {
                pay(client, key, key).has("/results/0/status", "SUCCEEDED");
                answers.put(
                        key,
                        post(client, path, "{'metadata':{'k':'" + key + "'}}", key)
                                .expect(200)
                                .body());
            }
            Splits.split(client, "money", 2);
            for (int lost = 1; lost <= 3; lost++) {
                nodes.stop(lost);
                Client other = nodes.client(lost % 3 + 1);
                answers.forEach((key, first) -> {
                    assertMismatch(Await.until(() -> pay(other, "fresh", key), got -> got.status() < 500));
                    String body = "{'metadata':{'k':'" + key + "'}}";
                    Got again = Await.until(() -> post(other, path, body, key), got -> got.status() < 500);
                    assertEquals(first, again.body());
                });
                nodes.start(lost);
                nodes.client(lost);
            }
        }
    }
}
