package io.windlass.server.production;

import static io.windlass.server.production.ProductionCluster.NODES;
import static io.windlass.server.production.ProductionCluster.host;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.friends.LivePhone;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The main flow of every system, and the real clients, against the production profile. */
@Tag("quick")
class ProductionIT {
    private static final int ONE = 1;
    private static final int OTHER = 2;

    @TempDir
    private static Path directory;

    private static ProductionCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new ProductionCluster(directory);
        cluster.startPlaced();
        // The first request to a group may get 503 while all nodes create it.
        for (MainFlow flow : List.of(MainFlow.LEADERBOARD, MainFlow.QUEUE, MainFlow.METRICS)) {
            flow.runToEnd(cluster.client(1, ProductionCluster.OPERATOR), "first");
        }
    }

    @AfterEach
    void noNodeHasFailed() {
        cluster.assertSound();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void aMainFlowHasItsEffectOnceAndForItsTenantAlone(MainFlow flow) {
        String id = flow.name().toLowerCase(Locale.ROOT);
        MainFlow.Refused anonymous = assertThrows(MainFlow.Refused.class, () -> flow.run(cluster.anonymous(1), id));
        assertEquals(401, anonymous.status());

        flow.runToEnd(cluster.client(1, ONE), id);
        flow.awaitEffect(cluster.client(2, ONE), id);
        assertThrows(AssertionError.class, () -> flow.verify(cluster.client(2, OTHER), id));

        flow.runToEnd(cluster.client(2, OTHER), id);
        flow.runToEnd(cluster.client(3, ONE), id);
        for (int node : NODES) {
            flow.awaitEffect(cluster.client(node, ONE), id);
            flow.awaitEffect(cluster.client(node, OTHER), id);
        }
    }

    @Test
    void theWalletsWebhooksArrive() throws IOException {
        WebhookFlow.run(cluster.client(2, ProductionCluster.OPERATOR));
    }

    @Test
    void aNewClusterWritesTheNewestFormat() {
        String newest = Integer.toString(FormatFeature.NEWEST);
        for (int node : NODES) {
            Client operator = cluster.client(node, ProductionCluster.OPERATOR);
            Await.untilAsserted(() -> operator.get("/v1/info").has("/format", newest));
        }
    }

    @Test
    void curlMovesMoneyIntoEveryPartitionAndTheBooksBalance() {
        curl(1, "PUT", "/v1/accounts/mint", "{\"currency\":\"USD\",\"overdraft_limit\":\"99\"}");
        Client http = cluster.client(3, ONE);
        Set<String> partitions = new TreeSet<>();
        for (int i = 0; i < 12; i++) {
            String account = "/v1/accounts/saver" + i;
            curl(1 + i % 3, "PUT", account, Bodies.account("customer"));
            curl(2, "POST", "/v1/transfers", Bodies.transfer("mint", "saver" + i, "2.50", "t" + i));
            String position = http.get(account + "?consistency=strong")
                    .has("/posted", "2.50")
                    .at("/last_position");
            partitions.add(position.substring(0, position.indexOf(':')));
        }
        assertEquals(Set.of("1", "2", "3", "4"), partitions);
        http.get("/v1/accounts/mint?consistency=strong").has("/posted", "-30.00");
        http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
    }

    @Test
    void theDemoFillsAllSystemsOfANodeThatItTrustsByItsAuthority() {
        Map<String, String> variables = Map.of(
                "WINDLASS_TARGET",
                cluster.address(2).toString(),
                "WINDLASS_KEY",
                cluster.key(ProductionCluster.OPERATOR));
        String authority = "--cacert=" + cluster.authority();
        VerbRun.with(variables, "demo").refused(1, "--cacert");
        String loaded =
                VerbRun.with(variables, "demo", authority, "--live=1").done().output();
        assertEquals(8, loaded.lines().filter(line -> line.contains(" loaded ")).count(), loaded);
        VerbRun.with(variables, "demo", authority, "--remove").done();
        Client owner = cluster.client(1, ProductionCluster.OPERATOR);
        owner.get("/v1/accounts/sample-bank?consistency=strong").has("/posted", "0.00");
    }

    @Test
    void redisCliKeepsALeaderboardForEachTenant() {
        assertEquals("2", redis(1, ONE, "ZADD race 10 ann 30 ben"));
        assertEquals("35", redis(2, ONE, "ZINCRBY race 25 ann"));
        assertEquals("1", redis(3, OTHER, "ZADD race 7 cy"));
        Await.untilAsserted(() -> assertEquals("ann\nben", redis(3, ONE, "ZREVRANGE race 0 -1")));
        cluster.client(1, OTHER)
                .get("/v1/leaderboards/race?consistency=strong")
                .has("/total", "1")
                .has("/entries/0/user", "cy");
    }

    @Test
    void aPhoneSeesAFriendMoveWhoIsConnectedToAnotherNode() throws InterruptedException {
        cluster.client(1, ONE).put("/v1/users/eve/friends/max", "{}").expect(201);
        LivePhone eve = LivePhone.of(cluster.client(2, ONE), "eve");
        LivePhone max = LivePhone.of(cluster.client(3, ONE), "max");
        eve.moveTo(37.5, 127);
        eve.await("snapshot", "");
        max.moveTo(37.51, 127);
        assertEquals(1112.3, eve.await("moved", "max").path("distance_m").asDouble());
        eve.hangUp();
        max.hangUp();
    }

    @Test
    void kafkaClientsProduceAndConsumeAsAGroup() throws Exception {
        cluster.client(1, ONE).put("/v1/topics/orders", "{\"partitions\":4}").expect(201);
        Set<String> sent = new TreeSet<>();
        StringSerializer writer = new StringSerializer();
        try (var producer = new KafkaProducer<>(kafka(2, ONE), writer, writer)) {
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("orders", "key" + i, "order " + i))
                        .get();
                sent.add("order " + i);
            }
        }
        Map<String, Object> settings = kafka(3, ONE);
        settings.putAll(Map.of("group.id", "shipping", "auto.offset.reset", "earliest"));
        StringDeserializer reader = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, reader, reader)) {
            consumer.subscribe(List.of("orders"));
            List<String> read = new ArrayList<>();
            Await.until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> read.add(one.value()));
                return read.size() >= sent.size();
            });
            assertEquals(List.copyOf(sent), read.stream().sorted().toList());
            consumer.commitSync();
        }
        JsonNode group = cluster.client(1, ONE)
                .get("/v1/groups/shipping?consistency=strong")
                .json();
        assertEquals(
                20,
                group.findValues("committed").stream().mapToInt(JsonNode::asInt).sum());
        cluster.client(1, OTHER).get("/v1/topics/orders").expect(404);
    }

    @Test
    void aPrometheusYmlKeepsToTheRightsOfItsTenant() {
        ScrapeFlow.run(cluster, OTHER);
    }

    @Test
    void prometheusWritesSamplesAndAmtoolSeesTheAlertOnThem() throws IOException {
        RemoteWriteFlow.run(cluster, directory, ONE, OTHER);
    }

    @Test
    void aStormOfAlertsGoesThroughATenantsAlertmanagerFileWhileTheApiAnswers() {
        String file = "/v1/alertmanager-config";
        String yaml = """
                route: {receiver: quiet, group_by: [rack], group_wait: 0s}
                receivers: [{name: quiet}]
                """;
        cluster.client(1, OTHER).send("PUT", file, "application/yaml", yaml).expect(200);
        cluster.client(2, ONE).get(file).expect(404);
        for (int rack = 0; rack < 20; rack++) {
            String alert = "{\"labels\":{\"rack\":\"r" + rack + "\",\"host\":\"h%d\"}}";
            String alerts =
                    IntStream.range(0, 100).mapToObj(alert::formatted).collect(Collectors.joining(",", "[", "]"));
            cluster.client(1 + rack % 3, OTHER)
                    .plain()
                    .post("/api/v2/alerts", alerts)
                    .expect(200);
            cluster.client(3 - rack % 3, OTHER).plain().get("/api/v2/silences").expect(200);
        }
        for (int node = 1; node <= 3; node++) {
            Client http = cluster.client(node, OTHER);
            // The tenant's main flow has an alert too.
            String racks = "?filter=rack%3D~%22r.%2B%22";
            assertEquals(
                    2_000, http.get("/api/v2/alerts" + racks).expect(200).json().size());
            assertEquals(
                    20,
                    http.get("/api/v2/alerts/groups" + racks).expect(200).json().size());
        }
        cluster.client(3, OTHER).delete(file).expect(200);
    }

    @Test
    void aJobPushesWithItsKeyAsPasswordForItsTenantAlone() {
        String group = "/metrics/job/a+b%20c/dir@base64/L3RtcA";
        String curl = "curl -sSf --cacert %s -u job:%s -d size{}1 %s";
        Commands.run(
                directory,
                curl.formatted(cluster.authority(), cluster.key(ONE), cluster.address(2) + group)
                        .split(" ", -1));

        String size = "/api/v1/query?query=size";
        Await.untilAsserted(() -> cluster.client(3, ONE).get(size).has("/data/result/0/metric/job", "a+b c"));
        cluster.client(3, OTHER).get(size).has("/data/result/0/value/1", "");
        cluster.client(1, OTHER).get("/v1/pushes").has("/pushes/0/path", "");
        cluster.client(1, OTHER).delete(group).expect(202);
        cluster.client(1, ONE).get("/v1/pushes").has("/pushes/0/labels/dir", "/tmp");
    }

    @Test
    void aKeyOnTheLogAndItsTokenHoldOnEveryNodeUntilItIsDeleted() {
        Client operator = cluster.client(1, ProductionCluster.OPERATOR);
        Got made = operator.post("/v1/keys", "{\"name\":\"game\",\"tenant\":1,\"grants\":[\"wallet:read\"]}")
                .expect(201);
        String key = made.at("/key");
        Await.until(() -> cluster.client(2, key).get("/v1/currencies").status() == 200);
        String token = cluster.client(2, key)
                .post("/v1/tokens?path=/v1", "")
                .expect(201)
                .at("/token");

        for (int node : NODES) {
            Await.until(() -> cluster.client(node, token).get("/v1/currencies").status() == 200);
            cluster.client(node, key).get("/v1/topics").expect(403);
            cluster.client(node, ONE).post("/v1/cluster/handover", "").expect(403);
        }
        cluster.client(3, ONE).delete("/v1/keys/" + made.at("/key_id")).expect(200);
        for (int node : NODES) {
            Await.until(() -> cluster.client(node, key).get("/v1/currencies").status() == 401);
            cluster.client(node, token).get("/v1/currencies").expect(401);
        }
        assertTrue(operator.get("/v1/audit/actions?consistency=strong")
                .body()
                .contains("DELETE /v1/keys/" + made.at("/key_id")));
    }

    /** The cluster stands for a Kafka with TLS and SASL, and for a store of samples. */
    @Test
    void anotherNodeReachesKafkaRedisAndAStoreBehindAnOwnAuthority() throws IOException {
        cluster.client(1, OTHER).put("/v1/topics/scores", "{}").expect(201);
        Properties login = new Properties();
        login.putAll(kafka(1, OTHER));
        try (Writer file = Files.newBufferedWriter(directory.resolve("kafka.properties"))) {
            login.store(file, "");
        }
        int port = FreePort.next();
        String redis = ("redis-server --port 0 --tls-port %d --bind %s --tls-auth-clients no"
                        + " --tls-cert-file tls/%2$s.crt --tls-key-file tls/%2$s.key")
                .formatted(port, host(1));
        Process server = new ProcessBuilder(redis.split(" ", -1))
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("redis.log").toFile())
                .start();
        Launch launch = Launch.on(directory.resolve("caller"))
                .with("outbound.authority=" + cluster.authority())
                .with("redis.server=rediss://" + host(1) + ":" + port)
                .with("kafka.servers=" + host(1) + ":" + cluster.kafkaPort())
                .with("kafka.topic=scores")
                .with("kafka.properties=" + directory.resolve("kafka.properties"))
                .with("metrics.forward.url=" + cluster.address(2) + "/api/v1/write")
                .with("metrics.forward.token=" + cluster.key(OTHER));
        try (RunningServer caller = launch.startReady()) {
            MainFlow.LEADERBOARD.runToEnd(caller.client(), "far");

            Client far = cluster.client(3, OTHER);
            Await.until(() -> far.get("/v1/topics/scores/partitions/0/messages?offset=0")
                    .body()
                    .contains("far"));
            String keys = "redis-cli --tls --cacert tls/authority.crt -h %s -p %d KEYS *".formatted(host(1), port);
            Await.until(() -> Commands.run(directory, keys.split(" ", -1)).contains("leaderboard:far"));
            Await.until(() -> far.get("/api/v1/label/job/values").body().contains("windlass"));
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    private static void curl(int node, String method, String path, String body) {
        Commands.run(
                directory,
                "curl",
                "--fail-with-body",
                "--silent",
                "--cacert",
                cluster.authority().toString(),
                "--oauth2-bearer",
                cluster.key(ONE),
                "--request",
                method,
                "--json",
                body,
                cluster.address(node) + path);
    }

    private static String redis(int node, int tenant, String command) {
        String line = "redis-cli --tls --cacert tls/authority.crt -h %s -p %d --no-auth-warning -a %s %s"
                .formatted(host(node), cluster.redisPort(), cluster.key(tenant), command);
        return Commands.run(directory, line.split(" ", -1));
    }

    private static Map<String, Object> kafka(int node, int tenant) {
        String login = "org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " username=\"any\" password=\"%s\";".formatted(cluster.key(tenant));
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                host(node) + ":" + cluster.kafkaPort(),
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                login,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                cluster.authority().toString()));
    }
}
