package io.windlass.server.it.libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Browser;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Packaged;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.libraries.FlakyGateway.Act;
import io.windlass.server.it.libraries.InstalledLibraries.Language;
import io.windlass.server.production.ProductionCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Both languages run the same stories, which lie beside their sources. */
@Tag("full")
class LibrariesIT {
    private static final int RATE = 25;
    private static final String UNKNOWN_ACCOUNTS = """
            {"transaction_id":"spend-%d","from_account":"a","to_account":"b","amount":"1.00","currency":"USD"}""";
    private static final String LOCATION = "{\"locations\":[{\"user\":\"ben\",\"latitude\":%s,\"longitude\":127}]}";

    private static InstalledLibraries libraries;

    @TempDir
    private Path place;

    @BeforeAll
    static void install(@TempDir Path folder) throws Exception {
        libraries = InstalledLibraries.in(folder);
    }

    @ParameterizedTest
    @EnumSource
    void callsAreMergedAndEachHasItsOwnOutcome(Language language) throws Exception {
        try (RunningServer node = partitioned()) {
            for (String story : List.of("merging", "keys", "bodies", "numbers", "working", "webhooks")) {
                tell(language, story, node.client().base().getAuthority());
            }
            double batches = requests(node.client(), line -> line.contains("/v1/transfers/batch"));
            assertTrue(batches > 0 && batches < 25, "2,500 transfers took requests: " + batches);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRefusalAfterALostAnswerLeavesTheOutcomeUnknown(Language language) throws Exception {
        try (RunningServer node = partitioned();
                FlakyGateway gateway = new FlakyGateway(
                        node.client(), (request, attempt) -> attempt == 0 ? Act.LOSE : Act.FORBIDDEN)) {
            tell(language, "doubt", gateway.address());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theProgramsOfTheManualActOnceThroughLostAndPendingAnswers(Language language) throws Exception {
        List<Act> acts = List.of(Act.PENDING, Act.OVERLOADED, Act.LOSE, Act.PASS);
        try (RunningServer node = partitioned();
                FlakyGateway gateway = new FlakyGateway(
                        node.client(),
                        (request, attempt) -> request.startsWith("POST") && !request.contains("/v1/groups")
                                ? acts.get(Math.min(3, attempt))
                                : Act.PASS)) {
            for (String page : List.of("marketplace", "marketplace", "queue", "libraries")) {
                assertEquals(
                        InstalledLibraries.block(page, "text"), libraries.runPage(language, page, gateway.address()));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release")
    @Tag("kafka")
    void withKafkaAsTheBackendALostSendIsUnknownAndNotRepeated(Language language) throws Exception {
        try (Kafka kafka = new Kafka(place.resolve("kafka"), Launch.freePort(), Launch.freePort());
                RunningServer node = Launch.on(place.resolve("data"))
                        .with("queue.backend=kafka")
                        .with("kafka.servers=" + kafka.servers())
                        .startReady();
                FlakyGateway gateway = new FlakyGateway(
                        node.client(), (request, attempt) -> request.contains("lost") ? Act.LOSE : Act.PASS)) {
            tell(language, "kafka", gateway.address());
        }
    }

    @Test
    void noMoneyIsLostOrDoubledAndEveryJobIsDoneThroughAKilledLeaderLostAnswersAndOverload() throws Exception {
        Map<Language, Process> programs = new TreeMap<>();
        try (ProductionCluster cluster = new ProductionCluster(place);
                LossyRelay relay = new LossyRelay()) {
            cluster.start(launch -> launch.with("http.rate=" + RATE));
            List<String> urls = ProductionCluster.NODES.stream()
                    .map(node -> relay.to(cluster.address(node)))
                    .toList();
            for (Language language : Language.values()) {
                ProcessBuilder story = libraries.story(language, "trouble", place, urls);
                story.environment()
                        .putAll(Map.of(
                                "WINDLASS_KEY", cluster.key(tenant(language)),
                                "NODE_EXTRA_CA_CERTS", cluster.authority().toString(),
                                "SSL_CERT_FILE", cluster.authority().toString()));
                story.redirectOutput(place.resolve(language + ".out").toFile());
                programs.put(
                        language,
                        story.redirectError(ProcessBuilder.Redirect.INHERIT).start());
            }
            awaitRounds(cluster, 1, 2, programs);
            int leader = cluster.client(1, ProductionCluster.OPERATOR)
                    .get("/v1/cluster")
                    .json()
                    .at("/partitions/0/leader")
                    .asInt();
            cluster.kill(leader);
            int other = leader % 3 + 1;
            overload(cluster, List.of(other, 6 - other - leader));
            awaitRounds(cluster, other, 3, programs);
            Files.createFile(place.resolve("stop"));

            for (Language language : Language.values()) {
                assertEquals(0, programs.get(language).waitFor(), language.name());
                int rounds = Integer.parseInt(
                        Files.readString(place.resolve(language + ".out")).strip());
                Client http = cluster.client(other, tenant(language));
                http.get("/v1/accounts/shop/balance?consistency=strong").has("/posted", 16 * rounds + ".00");
                assertEquals(4 * rounds, score(http));
                assertEquals(
                        8 * rounds,
                        http.get("/v1/topics/jobs/partitions").json().findValues("end_offset").stream()
                                .mapToInt(end -> end.asInt())
                                .sum());
            }
            assertTrue(relay.losses() > 0);
        } finally {
            programs.values().forEach(Process::destroy);
        }
    }

    /** Spends the rate of the programs' keys with batches that move nothing, until a node refuses a program. */
    private static void overload(ProductionCluster cluster, List<Integer> nodes) {
        String batch = IntStream.range(0, 2 * RATE)
                .mapToObj(UNKNOWN_ACCOUNTS::formatted)
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
        AtomicInteger ownRefusals = new AtomicInteger();
        Await.until(() -> {
            double refusals = 0;
            for (int node : nodes) {
                for (Language language : Language.values()) {
                    Client http = cluster.client(node, tenant(language)).plain();
                    if (http.post("/v1/transfers/batch", batch).status() == 429) {
                        ownRefusals.incrementAndGet();
                    }
                }
                refusals += requests(
                        cluster.client(node, ProductionCluster.OPERATOR),
                        line -> line.contains("POST") && line.contains("status=\"429\""));
            }
            return refusals > ownRefusals.get();
        });
    }

    private static int tenant(Language language) {
        return language == Language.PYTHON ? 1 : 2;
    }

    private static int score(Client http) {
        return http.get("/v1/leaderboards/race/users/ann?consistency=strong")
                .json()
                .path("score")
                .asInt();
    }

    /** Waits for so many further rounds of both programs. Its requests have a key of their own, with its own rate. */
    private static void awaitRounds(ProductionCluster cluster, int node, int rounds, Map<Language, Process> programs) {
        programs.forEach((language, program) -> {
            String key = "{\"name\":\"watch\",\"grants\":[\"read\"],\"tenant\":" + tenant(language) + "}";
            Client http = cluster.client(
                    node,
                    cluster.client(node, ProductionCluster.OPERATOR)
                            .post("/v1/keys", key)
                            .expect(201)
                            .at("/key"));
            int before = score(http);
            Await.until(() -> !program.isAlive() || score(http) >= before + 4 * rounds);
        });
    }

    @Test
    void aPageFollowsALeaderboardAndFriendsWithAUsersTokenThroughARestart() throws Exception {
        Launch launch = Launch.on(place.resolve("data")).with("http.port=" + Launch.freePort());
        HttpServer site = serve(libraries.folder().resolve("node_modules/windlass/dist"));
        try (Browser browser = new Browser(place.resolve("profile"))) {
            String key;
            try (RunningServer node = launch.startReady()) {
                key = node.client()
                        .post("/v1/keys", "{\"name\":\"k\",\"grants\":[\"read\",\"write\",\"operate\"]}")
                        .expect(201)
                        .at("/key");
                Client http = node.client().withKey(key);
                http.post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
                http.put("/v1/users/ann/friends/ben", "{}").expect(201);
                String token = http.post("/v1/tokens?user=ann", "").expect(201).at("/token");
                browser.visit(URI.create("http://127.0.0.1:" + site.getAddress().getPort() + "/"), "true");
                browser.evaluate("""
                        window.shown = {};
                        const show = (name, value) => shown[name] = value, newToken = () => '%s';
                        navigator.geolocation.watchPosition = (then) =>
                          setInterval(then, 200, {coords: {latitude: 37.5, longitude: 127}});
                        void (async () => { %s })()
                        """.formatted(
                        token,
                        InstalledLibraries.block("libraries", "js")
                                .replace(
                                        "import { Windlass } from 'windlass'",
                                        "const { Windlass } = await import('/index.js')")
                                .replace("https://windlass.example", http.base().toString())));
                change(http, browser, "37.51", "1112");
            }
            try (RunningServer node = launch.startReady()) {
                change(node.client().withKey(key), browser, "37.52", "2225");
            }
        } finally {
            site.stop(0);
        }
    }

    private static void change(Client http, Browser browser, String latitude, String metres) {
        http.post("/v1/leaderboards/chess/scores", "{\"user\":\"ann\",\"score\":" + metres + "}")
                .expect(200);
        http.post("/v1/locations", LOCATION.formatted(latitude)).expect(200);
        browser.await("shown.top?.[0]?.score === " + metres);
        browser.await("Math.round(shown.friends?.[0]?.distance_m) === " + metres);
    }

    /** Serves the modules of a directory, and an empty page for any other path. */
    private static HttpServer serve(Path modules) throws IOException {
        HttpServer site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            boolean isModule = path.endsWith(".js");
            exchange.getResponseHeaders().set("Content-Type", isModule ? "text/javascript" : "text/html");
            exchange.sendResponseHeaders(200, 0);
            if (isModule) {
                Files.copy(modules.resolve(path.substring(1)), exchange.getResponseBody());
            }
            exchange.close();
        });
        site.start();
        return site;
    }

    private static double requests(Client http, Predicate<String> isCounted) {
        return http.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("windlass_http_requests_total") && isCounted.test(line))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private RunningServer partitioned() throws IOException {
        return Launch.on(place.resolve("data"))
                .with("groups.money.partitions=4")
                .startReady();
    }

    private void tell(Language language, String story, String address) throws Exception {
        Packaged.run(libraries.story(language, story, place, List.of("http://" + address)));
    }
}
