package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.JWTOptions;
import io.vertx.ext.auth.PubSecKeyOptions;
import io.vertx.ext.auth.jwt.JWTAuth;
import io.vertx.ext.auth.jwt.JWTAuthOptions;
import io.windlass.base.client.Await;
import io.windlass.base.client.BinaryClient;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of keys and tokens on one node, as its users meet it. */
@Tag("platform")
class AccessIT {
    private static final String ENDED = "1008 unauthenticated";
    private static final String SITE = "https://admin.example";

    @TempDir
    private static Path directory;

    private static KeyedNode node;
    private static HttpServer provider;
    private static JWTAuth signer;
    private static Vertx vertx;

    @BeforeAll
    static void start() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair pair = generator.generateKeyPair();
        vertx = Vertx.vertx();
        signer = JWTAuth.create(
                vertx,
                new JWTAuthOptions()
                        .addPubSecKey(new PubSecKeyOptions()
                                .setAlgorithm("ES256")
                                .setBuffer(pem("PRIVATE", pair.getPrivate()))));
        provider = vertx.createHttpServer()
                .requestHandler(request -> request.response().end(pem("PUBLIC", pair.getPublic())))
                .listen(0, "127.0.0.1")
                .await();
        node = new KeyedNode(
                directory.resolve("data"),
                launch -> launch.with("http.origins=" + SITE)
                        .with("jwt.keys=http://127.0.0.1:" + provider.actualPort() + "/keys")
                        .with("jwt.issuer=id")
                        .with("jwt.audience=windlass")
                        .with("groups.money.partitions=2"));
        for (String account : List.of("bank", "shop-a", "shop-b", "ann")) {
            node.owner()
                    .put("/v1/accounts/" + account, "{\"currency\":\"USD\",\"overdraft_limit\":\"99\"}")
                    .expect(201);
        }
    }

    private static String pem(String kind, Key key) {
        return "-----BEGIN %1$s KEY-----\n%2$s\n-----END %1$s KEY-----\n"
                .formatted(kind, Base64.getEncoder().encodeToString(key.getEncoded()));
    }

    @AfterAll
    static void stop() {
        node.close();
        vertx.close().await();
    }

    @Test
    void everyConnectionOfAKeyEndsWithIt() throws Exception {
        Client key = node.key(0, "read", "write");
        Client token = node.token(key, "path=/v1/events");
        OpenSocket socket = new OpenSocket(key, "/v1/stream");
        CompletableFuture<?> events = follow(token);
        try (Redis redis = new Redis(node.redisPort);
                BinaryClient binary = new BinaryClient(node.binaryPort())) {
            assertEquals("+OK", redis.send("AUTH " + key.key()));
            binary.hello(key.key()).expect(BinaryClient.HELLO_REPLY);

            node.owner()
                    .post("/v1/keys/" + KeyedNode.idOf(key) + "/expire", "{}")
                    .expect(200);

            assertThrows(IOException.class, () -> redis.send("ZADD late 1 a"));
            assertTrue(binary.next().detail().contains("expired"));
        }
        assertEquals(ENDED, socket.closed.join());
        events.join();
        key.get("/v1/accounts/ann").expect(401);
        token.get("/v1/events").expect(401);
        node.owner().get("/v1/leaderboards/late").expect(404);
        assertTrue(node.owner().get("/metrics").body().contains("windlass_auth_failures_total{port=\"http\"}"));
    }

    /** Opens a stream of events; the future completes when the stream ends. */
    private static CompletableFuture<?> follow(Client client) {
        HttpRequest request = HttpRequest.newBuilder(client.base().resolve("/v1/events?access_token=" + client.key()))
                .header("Accept", "text/event-stream")
                .build();
        var response = client.http()
                .sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .join();
        assertEquals(200, response.statusCode());
        return CompletableFuture.supplyAsync(() -> response.body().count(), task -> new Thread(task).start());
    }

    @Test
    void aSocketAndAStreamOutliveTheirTokenOnlyIfItIsRenewed() {
        String query = "path=/v1/events&path=/v1/accounts/ann&seconds=";
        Client first = node.token(node.owner(), query + 5);
        Client unrenewed = node.token(node.key(0, "wallet:read"), query + 6);
        Client second = node.token(node.owner(), query + 600);
        CompletableFuture<?> renewedEvents = follow(first);
        second.post("/v1/tokens/renew?previous=" + first.key(), "").expect(200);
        Client ofSocket = node.token(node.key(0, "read"), query + 5);
        OpenSocket renewed = new OpenSocket(ofSocket, "/v1/stream");
        renewed.renew(node.token(node.owner(), "path=/v1"), "forbidden");
        renewed.renew(second, "renewed");
        OpenSocket left = new OpenSocket(unrenewed, "/v1/stream");
        CompletableFuture<?> leftEvents = follow(unrenewed);

        Client idle = node.token(node.owner(), query + 300);
        second.post("/v1/tokens/renew?previous=" + idle.key(), "").expect(404);
        assertEquals(ENDED, left.closed.join());
        leftEvents.join();

        Await.until(() -> ofSocket.get("/v1/accounts/ann").status() == 401);
        first.get("/v1/accounts/ann").expect(401);
        renewed.ask("{\"op\":\"query\",\"id\":\"1\",\"endpoint\":\"GET /v1/accounts/ann\"}", "\"status\":200");
        renewed.ask("{\"op\":\"subscribe\",\"id\":\"2\",\"acount_id\":\"ann\"}", "unknown-field");
        assertFalse(renewedEvents.isDone());
    }

    @Test
    void aPhoneActsForItsOwnUserAlone() {
        Client ben = jwtOf("ben");
        Client ann = node.token(node.owner(), "user=ann");
        String place = "{\"locations\":[{\"user\":\"%s\",\"latitude\":1,\"longitude\":1}]}";

        ann.get("/v1/accounts/ann/balance").expect(200);
        ben.get("/v1/accounts/ann/balance").expect(403);
        ann.post("/v1/transfers", Bodies.transfer("ann", "bank", "1.00", "u-1")).expect(403);
        ann.post("/v1/tokens?user=ben", "").expect(403);
        ann.put("/v1/users/ben/friends/ann", "{}").expect(403);
        ann.put("/v1/users/ann/friends/ben", "{}").expect(201);
        ann.post("/v1/locations", place.formatted("ben")).expect(403);
        ann.post("/v1/locations", place.formatted("ann")).expect(200);
        ben.post("/v1/locations", place.formatted("ben")).expect(200);
        ben.get("/v1/users/ben/friends/nearby").expect(200).has("/friends/0/user", "");
        ann.get("/v1/users/ann/friends/nearby").expect(200).has("/friends/0/user", "");
        ben.put("/v1/users/ben/friends/ann", "{}").has("/precision", "exact");
        Await.untilAsserted(() -> ann.get("/v1/users/ann/friends/nearby").has("/friends/0/user", "ben"));
        new OpenSocket(node.token(node.owner(), "user=ann&scope=read"), "/v1/friends/live?user=ann")
                .ask("{\"op\":\"location\",\"latitude\":2,\"longitude\":2}", "forbidden");
    }

    @Test
    void aSignOutEndsTheTokensJwtsAndSocketsOfOneUser() {
        Client token = node.token(node.owner(), "user=cy");
        Client jwt = jwtOf("cy");
        Client other = jwtOf("dora");
        OpenSocket socket = new OpenSocket(jwt, "/v1/friends/live?user=cy");

        other.post("/v1/users/cy/sign-out", "{}").expect(403);
        token.post("/v1/users/cy/sign-out", "{}").expect(200);

        token.get("/v1/hotels").expect(401);
        assertTrue(jwt.get("/v1/hotels").expect(401).at("/detail").contains("signed out"));
        assertEquals(ENDED, socket.closed.join());
        other.get("/v1/hotels").expect(200);
        node.token(node.owner(), "user=cy").get("/v1/hotels").expect(200);
        jwtOf("cy").post("/v1/users/cy/erase", "{}").expect(200);
        jwtOf("cy").get("/v1/hotels").expect(200);
    }

    private static Client jwtOf(String user) {
        JsonObject claims = JsonObject.of("sub", user, "iss", "id", "aud", "windlass", "exp", 4_000_000_000L);
        return node.as(signer.generateToken(claims, new JWTOptions().setAlgorithm("ES256")));
    }

    @Test
    void aPageReadsTheAnswerIfItHasATokenOrItsOriginIsListed() throws Exception {
        String token = "Bearer " + node.token(node.owner(), "path=/v1/accounts").key();
        String key = "Bearer " + node.ownerKey.text();
        String other = "https://shop.example";

        assertEquals("200 *", cors("GET", other, "Authorization", token));
        assertEquals("401 *", cors("GET", other, "Authorization", token + "x"));
        assertEquals("200 *", cors("GET", SITE, "Authorization", key));
        assertEquals("200 ", cors("GET", other, "Authorization", key));
        assertEquals("403 ", cors("PUT", other, "Authorization", key));
        assertEquals("204 *", cors("OPTIONS", other, "Access-Control-Request-Method", "PUT"));
    }

    private static String cors(String method, String origin, String header, String value) throws Exception {
        Client client = node.as("");
        Got got = Client.send(
                client.http(),
                HttpRequest.newBuilder(client.base().resolve("/v1/accounts/ann"))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .header("Origin", origin)
                        .header(header, value)
                        .build());
        return got.status() + " " + got.header("Access-Control-Allow-Origin");
    }

    @Test
    void theTrailTellsEachTenantItsOwnActionsAndTheOwnerAll() {
        Client five = node.key(5, "operate", "write");
        five.put("/v1/accounts/eve", Bodies.account("customer")).expect(201);
        node.owner().put("/v1/routes/none", "{}").expect(400);
        five.post("/v1/accounts/eve/freeze", "{\"direction\":\"both\"}").expect(200);
        five.get("/v1/webhooks").expect(200);

        Got first = five.get("/v1/audit/actions?limit=1")
                .has("/actions/0/action", "POST /v1/accounts/eve/freeze")
                .has("/actions/0/key_id", KeyedNode.idOf(five))
                .has("/actions/0/tenant", "5")
                .has("/actions/0/status", "200");
        five.get("/v1/audit/actions?cursor=" + first.at("/next_cursor"))
                .has("/actions/0/action", "PUT /v1/accounts/eve")
                .has("/actions/1", "")
                .has("/next_cursor", "null");
        Got all = node.owner().get("/v1/audit/actions?limit=1").has("/actions/0/tenant", "5");
        node.owner()
                .get("/v1/audit/actions?cursor=" + all.at("/next_cursor"))
                .has("/actions/0/action", "PUT /v1/routes/none")
                .has("/actions/2/status", "201");
        String made = node.owner().get("/v1/audit/actions").body().replace("\\\"", "'");
        assertTrue(made.contains("POST /v1/keys {'key_id':'" + KeyedNode.idOf(five)), made);
        assertFalse(made.contains(five.key()));
        five.get("/v1/audit/actions?cursor=" + all.at("/next_cursor")).expect(400);
        five.get("/v1/keys").has("/keys/0/key_id", KeyedNode.idOf(five)).has("/keys/1/key_id", "");
        five.delete("/v1/keys/" + KeyedNode.idOf(node.key(0, "read"))).expect(404);
        Client weak = node.key(5, "keys:write");
        weak.delete("/v1/keys/" + KeyedNode.idOf(five)).expect(403);
        weak.post("/v1/keys/" + KeyedNode.idOf(five) + "/expire", "{}").expect(403);
        weak.delete("/v1/keys/" + KeyedNode.idOf(weak)).expect(200);
    }

    @Test
    void theTrailHasEachBatchThatNeedsOperate() {
        Client clerk = node.key(15, "operate", "write");
        clerk.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        clerk.put("/v1/accounts/eve", Bodies.account("customer")).expect(201);
        String dated = "/v1/transfers/dated-batch";
        String forced = Bodies.transfer("eve", "bank", "9.00", "ID")
                .replace("}", ",\"force\":true,\"value_date\":\"2026-03-01\"}");

        clerk.post(dated, "{\"transfers\":[" + forced.replace("ID", "f-1") + "]}")
                .has("/results/0/status", "SUCCEEDED");
        clerk.post(dated, "{\"transfers\":[" + forced.replace("ID", "f-2") + "]}", "Idempotency-Key", "k")
                .expect(200);
        clerk.send("POST", dated, "application/x-ndjson", (forced.replace("ID", "f-3") + "\n").repeat(5_000))
                .expect(200);
        clerk.post("/v1/transfers/batch", "{\"transfers\":[" + Bodies.transfer("bank", "eve", "1.00", "p") + "]}")
                .expect(200);

        assertEquals(
                List.of(
                        "POST " + dated,
                        "POST " + dated,
                        "POST " + dated,
                        "PUT /v1/accounts/eve",
                        "PUT /v1/accounts/bank"),
                clerk.get("/v1/audit/actions").json().findValuesAsText("action"));
    }

    @Test
    void theEventsOfAnotherSystemNeedItsGrant() {
        String events = "/v1/events?types=payment.*";
        node.key(6, "wallet:read").get(events).expect(403);
        node.key(6, "wallet:read", "payments:read").get(events).expect(200);
        node.owner().get(events + "&account_id=ann").expect(400);
    }

    @Test
    void onlyTheOwnerNamesFilesAndOnlyTheNodeItsOwnEvents() throws IOException {
        String job = "{\"file\":\"%s\"}".formatted(directory.resolve("targets.json"));

        node.key(2, "operate").put("/v1/scrapes/a", job).expect(403);
        assertTrue(
                node.owner().put("/v1/scrapes/a", job).expect(403).at("/detail").contains("outbound.directories"));
        String manual = Files.readString(Project.root().resolve("server/manual/events.md"));
        List<String> events = Pattern.compile("`([a-z_]+\\.[a-z_.]+)`")
                .matcher(manual.lines().filter(line -> line.startsWith("| `")).collect(Collectors.joining()))
                .results()
                .map(one -> one.group(1))
                .toList();
        assertTrue(events.contains("payment.succeeded"), events::toString);
        for (String event : events) {
            node.owner()
                    .post(
                            "/v1/webhooks/announcements",
                            JsonObject.of("message_id", "m", "event", event, "data", JsonObject.of())
                                    .encode())
                    .expect(403);
        }
        assertEquals(
                "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("data"))));
    }

    @Test
    @Tag("full")
    void kcatAndKafkaPythonLogInAndAKeyThatOnlyWritesProduces() throws IOException {
        node.owner().put("/v1/topics/logs-web", "{\"partitions\":1}").expect(201);
        node.owner().put("/v1/topics/orders", "{\"partitions\":1}").expect(201);
        String writer = node.key(0, "queue:write:logs-").key();
        String reader = node.key(0, "queue:read:logs-").key();
        String kcat = "kcat -b 127.0.0.1:"
                + node.kafkaPort
                + " -X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=PLAIN -X"
                + " sasl.username=any -X sasl.password=";
        Files.writeString(directory.resolve("client.py"), """
                import sys, kafka
                login = dict(bootstrap_servers=sys.argv[1], security_protocol="SASL_PLAINTEXT",
                             sasl_mechanism="PLAIN", sasl_plain_username="any")
                producer = kafka.KafkaProducer(sasl_plain_password=sys.argv[2], **login)
                producer.send("logs-web", b"python").get(60)
                consumer = kafka.KafkaConsumer("logs-web", sasl_plain_password=sys.argv[3],
                    group_id="logs-py", auto_offset_reset="earliest", **login)
                print(next(consumer).value.decode(), next(consumer).value.decode())
                """);

        Commands.run(directory, "bash", "-c", "echo kcat | " + kcat + writer + " -P -t logs-web");
        String listed = Commands.run(directory, "bash", "-c", kcat + writer + " -L");
        String read =
                Commands.run(directory, "/usr/bin/python3", "client.py", "127.0.0.1:" + node.kafkaPort, writer, reader);

        assertTrue(listed.contains("logs-web") && !listed.contains("orders"), listed);
        assertEquals("kcat python", read);
    }
}
