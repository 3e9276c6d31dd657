package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.BinaryClient;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.WallClock;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every route and every command of every port, with no key, each grant and ended credentials. */
class EveryRouteIT {
    /** The routes that need no key. Adding one is a decision: it shows no tenant's data. */
    private static final Pattern PUBLIC =
            Pattern.compile("GET (/health/(live|ready)|/v1/info|/metrics|/checkout/.*)|(GET|POST)"
                    + " /sandbox/checkout/.*|POST /v1/psp/\\w+/webhooks.*");

    /** The routes whose example needs more than the usual grant. */
    private static final Map<String, List<String>> OF_EXAMPLES = Map.of(
            "POST /v1/reservations",
            List.of("hotel:write", "wallet:write"),
            "POST /v1/reservations/h1%3A1k9x/change",
            List.of("hotel:write", "wallet:write"),
            "POST /v1/reservations/h1%3A1k9x/refund",
            List.of("hotel:operate", "wallet:operate"),
            "POST /v1/payments/p-1/refunds",
            List.of("payments:write", "wallet:write"),
            "GET /v1/leaderboards/chess/users/u1/friends",
            List.of("leaderboards:read", "friends:read"),
            "PUT /v1/accounts/alice",
            List.of("wallet:operate"));

    private static final List<String> ACTIONS = List.of("read", "write", "operate");
    private static final int UNAUTHORIZED = 11;

    @TempDir
    private static Path data;

    private static KeyedNode node;
    private static List<DescribedRoute> routes;

    /** A key of tenant 2 for each grant and each scope. */
    private static final Map<String, Client> KEYS = new TreeMap<>();

    private static Client deleted;

    @BeforeAll
    static void start() throws IOException {
        node = new KeyedNode(data, launch -> launch.at(WallClock.onAnOrdinaryDay()));
        routes = DescribedRoute.of(node.owner().get("/openapi.json").json());
        for (String action : ACTIONS) {
            KEYS.put(action, node.key(2, action));
            Systems.IN_GRANTS
                    .names()
                    .forEach(system -> KEYS.put(system + ":" + action, node.key(2, system + ":" + action)));
        }
        KEYS.put("score", node.key(2, "score"));
        deleted = node.key(2, "read", "write", "operate");
        node.owner().delete("/v1/keys/" + KeyedNode.idOf(deleted)).expect(200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The rule of the manual, written a second time. */
    private static boolean allows(String held, String needed) {
        String action = needed.substring(needed.indexOf(':') + 1);
        if (needed.startsWith("keys:")) {
            return Set.of("operate", "keys:operate", needed).contains(held);
        }
        return held.equals(needed)
                || held.equals(action)
                || (held.equals("score") && needed.equals("leaderboards:write"));
    }

    private static List<DescribedRoute> guarded() {
        return routes.stream()
                .filter(route -> !PUBLIC.matcher(route.toString()).matches())
                .toList();
    }

    @Test
    void everyRouteDeclaresItsRightAndRefusesMissingAndEndedCredentials() {
        Client expired = node.token(node.owner(), "path=/v1&path=/api&scope=read+write&seconds=1");
        Await.until(() -> expired.get("/v1/currencies").status() == 401);
        assertTrue(guarded().size() > 150, guarded()::toString);
        for (DescribedRoute route : routes) {
            assertEquals(!guarded().contains(route), route.grant().equals("none"), route::toString);
            assertTrue(route.grant().matches("none|any") || KEYS.containsKey(route.grant()), route::toString);
        }
        for (DescribedRoute route : guarded()) {
            for (Client client : List.of(node.as(""), deleted, expired)) {
                int status = route.send(client).status();
                assertEquals(route.target().equals("/v1/stream") ? 426 : 401, status, route::toString);
            }
        }
    }

    @Test
    void aRouteIsServedExactlyWhenTheKeyHasItsGrant() {
        for (DescribedRoute route : guarded()) {
            if (!route.grant().equals("any")) {
                KEYS.forEach((held, key) ->
                        assertEquals(isServed(held, route), !isRefused(route.send(key)), () -> held + ": " + route));
            }
        }
    }

    /** Tenant 2 never runs the cluster, and a key cannot grant what it lacks. */
    private static boolean isServed(String held, DescribedRoute route) {
        return OF_EXAMPLES.getOrDefault(route.toString(), List.of(route.grant())).stream()
                        .allMatch(needed -> allows(held, needed))
                && !route.target().startsWith("/v1/cluster/")
                && !route.toString().equals("POST /v1/keys");
    }

    private static boolean isRefused(Got answer) {
        return answer.status() == 401 || answer.status() == 403;
    }

    @Test
    void aPrefixThatNoNameHasReachesNoRouteWithData() {
        Client key = node.key(
                2,
                Systems.IN_GRANTS.prefixed().stream()
                        .flatMap(system -> ACTIONS.stream().map(action -> system + ":" + action + ":zz"))
                        .toArray(String[]::new));

        assertEquals(List.of("GET /v1/currencies"), served(key));
    }

    @Test
    void theTokenOfAnotherUserReachesOnlyWhatIsOpenToEveryUser() {
        Client user = node.token(node.key(2, "read", "write"), "user=zz");
        node.key(2, "operate")
                .put("/v1/places/settings", "{\"businesses_per_user\":0}")
                .expect(200);

        assertEquals(
                List.of(
                        "GET /v1/hotels/h1",
                        "GET /v1/hotels/h1/room-types/double",
                        "GET /v1/hotels/h1/availability?from=2027-03-01&to=2027-03-04",
                        "GET /v1/hotels",
                        "GET /v1/hotels/h1/room-types",
                        "POST /v1/reservations",
                        "GET /v1/reservations",
                        "GET /v1/reservations/h1%3A1k9x",
                        "GET /v1/reservations/h1%3A1k9x/live",
                        "POST /v1/reservations/h1%3A1k9x/cancel",
                        "GET /v1/reservations/h1%3A1k9x/folio",
                        "GET /v1/leaderboards/chess",
                        "GET /v1/leaderboards/chess/seasons",
                        "GET /v1/leaderboards/chess/settings",
                        "GET /v1/businesses/cafe-central",
                        "GET /v1/businesses/cafe-central/hours",
                        "GET /v1/search/nearby?latitude=48.21&longitude=16.37",
                        "GET /v1/search/nearest?latitude=48.21&longitude=16.37",
                        "GET /v1/search/within?bbox=16.3%2C48.1%2C16.4%2C48.3"),
                served(user));
    }

    /** A batch that has refused its only item counts as refused. */
    private static List<String> served(Client client) {
        return guarded().stream()
                .filter(route -> !route.grant().equals("any"))
                .filter(route -> {
                    Got answer = route.send(client);
                    return !isRefused(answer) && !answer.body().contains("\"http_status\":403");
                })
                .map(DescribedRoute::toString)
                .toList();
    }

    @Test
    void theBinaryPortAsksForTheSameGrants() throws IOException {
        int port = node.binaryPort();
        for (Map.Entry<String, Client> key : KEYS.entrySet()) {
            try (BinaryClient client = new BinaryClient(port)) {
                long features = client.hello(key.getValue().key())
                        .expect(BinaryClient.HELLO_REPLY)
                        .payload()
                        .getLong(0);
                for (DescribedRoute route :
                        routes.stream().filter(one -> one.number() > 0).toList()) {
                    BinaryClient.Frame reply =
                            client.call(route.number(), route.members().toString());
                    int status = reply.expect(BinaryClient.CALL_REPLY).payload().getShort(0);
                    // Streams and batches are not calls, and a parameter that is a number is
                    // malformed here.
                    assertTrue(
                            isServed(key.getKey(), route)
                                    ? status != 403
                                    : Set.of(400, 403, 404).contains(status),
                            () -> key.getKey() + ": " + route + " " + status);
                }
                boolean pays = allows(key.getKey(), "wallet:write");
                assertEquals(pays, (features >> BinaryClient.TRANSFERS & 1) == 1, key::getKey);
                assertEquals(allows(key.getKey(), "leaderboards:write"), (features >> 13 & 1) == 1, key::getKey);
                assertEquals(
                        pays ? BinaryClient.RESOLVE_REPLY : BinaryClient.ERROR,
                        client.resolve("a").type());
            }
        }
        for (String key :
                List.of("", deleted.key(), node.token(node.owner(), "path=/v1").key())) {
            try (BinaryClient client = new BinaryClient(port)) {
                assertEquals(UNAUTHORIZED, client.hello(key).error());
            }
        }
        try (BinaryClient client = new BinaryClient(port)) {
            client.hello(node.key(2, "wallet:write:a").key());
            assertEquals(
                    UNAUTHORIZED,
                    client.send(BinaryClient.TRANSFERS, 0, 1, new byte[0])
                            .next()
                            .error());
        }
    }

    @Test
    void theRedisPortAsksForTheGrantOfEachCommandAndKey() throws IOException {
        Map<String, Client> keys = new TreeMap<>(KEYS);
        keys.put("none", deleted);
        keys.put("prefix", node.key(2, "leaderboards:read:zz", "leaderboards:write:zz"));
        for (Map.Entry<String, Client> key : keys.entrySet()) {
            try (Redis redis = new Redis(node.redisPort)) {
                redis.send("AUTH " + key.getValue().key());
                for (RespCommand<?> command : Features.all().stream()
                        .<RespCommand<?>>flatMap(one -> OptionalParts.respCommands(one).stream())
                        .toList()) {
                    String reply = redis.send((command.name()
                                    + " "
                                    + command.examples().stream().findFirst().orElse(""))
                            .strip());
                    String needed = "leaderboards:" + (command.access() == Scope.READ ? "read" : "write");
                    boolean readsSources = command.name().matches("Z.*STORE|RENAME.*");
                    assertEquals(
                            allows(key.getKey(), needed)
                                    && (!readsSources || allows(key.getKey(), "leaderboards:read")),
                            !reply.matches("-NO(PERM|AUTH).*"),
                            () -> key.getKey() + " " + command.name() + " " + reply);
                }
            }
        }
        try (Redis redis = new Redis(node.redisPort)) {
            List<String> replies = redis.send(List.of(
                    "AUTH " + keys.get("prefix").key(),
                    "ZADD zz1 1 a",
                    "ZADD other 1 a",
                    "DEL zz1 other",
                    "RENAME zz1 other",
                    "ZUNIONSTORE zz2 1 other",
                    "SCAN 0",
                    "ZCARD zz1"));
            assertEquals(
                    List.of("+OK", ":1", "-N", "-N", "-N", "-N", "-N", ":1"),
                    replies.stream().map(one -> one.replaceAll("OPERM.*", "")).toList());
        }
    }

    @Test
    void theKafkaPortAsksForTheGrantOfEachRequestAndName() throws IOException {
        Client named = node.key(2, "queue:read:k-", "queue:write:k-", "queue:operate:k-");
        Client other = node.key(2, "queue:read:zz", "queue:write:zz", "queue:operate:zz");
        Map<String, Client> keys = new TreeMap<>(KEYS);
        keys.put("none", node.as(""));
        for (KafkaRequests.Example example : KafkaRequests.all()) {
            for (Map.Entry<String, Client> key : keys.entrySet()) {
                boolean isAllowed = example.isAllowed(action -> allows(key.getKey(), "queue:" + action));
                assertEquals(
                        isAllowed,
                        example.isAuthorized(node.kafkaPort, key.getValue().key()),
                        () -> key.getKey() + " " + example);
            }
            assertTrue(example.isAuthorized(node.kafkaPort, named.key()), example::toString);
            assertEquals(
                    !example.data().toString().contains("k-1"),
                    example.isAuthorized(node.kafkaPort, other.key()),
                    example::toString);
        }
        assertEquals(
                KafkaRequests.advertised(node.kafkaPort),
                KafkaRequests.all().stream()
                        .map(one -> ApiKeys.forId(one.data().apiKey()))
                        .collect(Collectors.toSet()));
    }
}
