package io.windlass.server.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The systems that a node serves, and the shares of its tenants. */
@Tag("full")
class BudgetIT {
    private static final int REQUESTS_MAX = 5_000;

    @TempDir
    private Path data;

    @Test
    void aSystemThatIsOffHasNoRouteOrFileAndFindsItsDataWhenItIsOnAgain() throws Exception {
        String topic = "/v1/topics/orders";
        try (RunningServer server = Launch.on(data).with("systems=wallet,queue").startReady()) {
            Client http = server.client();
            http.put(topic, "{}").expect(201);
            http.put("/v1/accounts/ann", Bodies.account("customer")).expect(201);
            for (String off : List.of("/v1/payments", "/v1/hotels/h", "/v1/users/u", "/api/v1/labels")) {
                http.get(off).expect(404).has("/code", "not-found");
            }
            assertFalse(http.get("/openapi.json").body().contains("/v1/leaderboards"));
            assertEquals("[\"wallet\",\"queue\"]", http.get("/v1/info").json().at("/systems") + "");
            http.get("/health/ready?system=queue").expect(200);
            http.get("/health/ready?system=hotel").expect(404);
            assertFalse(Files.exists(data.resolve("metrics")));
            assertEquals(0, server.terminate());
        }
        try (RunningServer server = Launch.on(data).with("systems=places").startReady()) {
            server.client().get(topic).expect(404).has("/code", "not-found");
            server.client().get("/v1/accounts/ann").expect(404).has("/code", "not-found");
            assertFalse(server.client().get("/metrics").body().contains("partition=\"2001\""));
            assertEquals(0, server.terminate());
        }
        try (RunningServer server = Launch.on(data).startReady()) {
            server.client().get(topic).expect(200);
            server.client().get("/v1/accounts/ann").expect(200);
        }
    }

    @Test
    void aTenantBeyondItsShareOpensNothingWhileOthersDoAndItsMoneyMoves() throws Exception {
        KeySecret greedy = KeySecret.draw(new SecureRandom());
        KeySecret hotelier = KeySecret.draw(new SecureRandom());
        KeySecret other = KeySecret.draw(new SecureRandom());
        KeySecret owner = KeySecret.draw(new SecureRandom());
        Launch launch = Launch.on(data)
                .with("memory.tables=40000000")
                .with("memory.tenants=7=1%,9=1%")
                .with("http.keys=" + line(greedy, 7) + "," + line(other, 8) + "," + line(hotelier, 9) + ","
                        + line(owner, 0));
        try (RunningServer server = launch.startReady()) {
            Client open = server.client();
            Client seven = open.withKey(greedy.text());
            Client eight = open.withKey(other.text());
            seven.put("/v1/accounts/bank", Bodies.account("external")).expect(201);

            untilRefused(n -> seven.put("/v1/accounts/a" + n, accountWithMetadata()));
            eight.put("/v1/accounts/a0", accountWithMetadata()).expect(201);
            seven.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "a0", "1", "t"))
                    .expect(200);

            String info = open.withKey(owner.text()).get("/v1/info").body();
            assertTrue(info.contains("{\"system\":\"wallet\",\"tenant\":7,"), info);
            for (Client stranger : List.of(open, eight)) {
                assertEquals(
                        "[]",
                        stranger.get("/v1/info")
                                .json()
                                .at("/memory/largest_holders")
                                .toString());
            }

            Client nine = open.withKey(hotelier.text());
            nine.put("/v1/hotels/h", "{\"name\":\"Harbour\",\"currency\":\"USD\"}")
                    .expect(201);
            untilRefused(n -> openNights(nine, "t" + Math.min(n, 199)));

            seven.post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
            untilRefused(n -> seven.post("/v1/leaderboards/chess/scores/batch", scores(n)));
            String cafe = "{\"name\":\"Cafe\",\"latitude\":1,\"longitude\":1}";
            seven.put("/v1/businesses/cafe", cafe).expect(507);
            eight.put("/v1/businesses/cafe", cafe).expect(201);
        }
    }

    @Test
    void clientsThatDoNotReadLargeMessagesStayWithinTheMemoryForReplies() throws Exception {
        Launch launch = Launch.on(data).withVariable("JDK_JAVA_OPTIONS=-Xmx200m");
        List<Socket> deaf = new ArrayList<>();
        try (RunningServer server = launch.startReady()) {
            Client http = server.client();
            http.put("/v1/topics/b", "{}").expect(201);
            String large = "{\"messages\":[{\"value\":\"" + "x".repeat(900_000) + "\"}]}";
            IntStream.range(0, 12)
                    .forEach(i -> http.post("/v1/topics/b/messages", large).expect(200));
            for (int i = 0; i < 20; i++) {
                deaf.add(new Socket(http.base().getHost(), http.base().getPort()));
                String live = "GET /v1/topics/b/live?partition=0&offset=0 HTTP/1.1\r\nHost: x\r\n\r\n";
                deaf.get(i).getOutputStream().write(live.getBytes(UTF_8));
            }
            String page = "/v1/topics/b/partitions/0/messages";

            Await.until(() -> http.plain().get(page).body().contains("the memory for replies"));
            for (Socket socket : deaf) {
                socket.close();
            }
            Await.until(() -> http.get(page).status() == 200);
            assertFalse(server.stderr().contains("OutOfMemoryError"), server::stderr);
        }
    }

    @Test
    void theMemoryOfDeletedDataIsFreeOnlyOnceARestartDoesNotReplayIt() throws Exception {
        Launch launch = Launch.on(data).withVariable("JDK_JAVA_OPTIONS=-Xmx128m");
        try (RunningServer server = launch.startReady()) {
            Client http = server.client();
            http.post("/v1/leaderboards", "{\"id\":\"big\"}").expect(201);
            fill(n -> http.post("/v1/leaderboards/big/scores/batch", scoresWithMetadata(n)), "big");

            http.delete("/v1/leaderboards/big").expect(200);

            Await.until(() -> Long.parseLong(http.get("/v1/info").at("/memory/data_bytes")) < 10_000_000);
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            assertTrue(server.stderr().contains("partition 1001 loaded the snapshot"), server::stderr);
        }
    }

    private static String scoresWithMetadata(int batch) {
        String metadata = ",\"metadata\":{\"a\":\"%1$s\",\"b\":\"%1$s\"}}".formatted("v".repeat(480));
        return scores(batch).replace(":1}", ":1" + metadata);
    }

    private static void untilRefused(IntFunction<Got> request) {
        fill(request, "this tenant's share");
    }

    private static void fill(IntFunction<Got> request, String cause) {
        Got refusal = IntStream.range(0, REQUESTS_MAX)
                .mapToObj(request)
                .filter(got -> got.status() >= 300 || got.body().contains("storage-full"))
                .findFirst()
                .orElseThrow();
        assertTrue(refusal.body().contains(cause), refusal.body());
    }

    /** Two years of a room type. The types alone stay below a share, their nights do not. */
    private static Got openNights(Client http, String type) {
        String room = "{\"name\":\"Room\",\"rooms\":10,\"guests\":2,\"rate\":\"90.00\"}";
        http.put("/v1/hotels/h/room-types/" + type, room);
        LocalDate from = LocalDate.now(ZoneOffset.UTC).plusDays(1);
        String change = "{\"room_type\":\"%s\",\"from\":\"%s\",\"to\":\"%s\",\"rate\":\"120\"}"
                .formatted(type, from, from.plusYears(2));
        return http.post("/v1/hotels/h/inventory", "{\"changes\":[" + change + "]}");
    }

    private static String accountWithMetadata() {
        return IntStream.range(0, 4)
                .mapToObj(i -> "\"k" + i + "\":\"" + "v".repeat(200) + "\"")
                .collect(Collectors.joining(",", "{\"currency\":\"USD\",\"metadata\":{", "}}"));
    }

    private static String scores(int batch) {
        return IntStream.range(0, 200)
                .mapToObj(i -> "{\"user\":\"u" + batch + "-" + i + "\",\"delta\":1}")
                .collect(Collectors.joining(",", "{\"scores\":[", "]}"));
    }

    private static String line(KeySecret key, int tenant) {
        return key.id() + ":" + tenant + ":read+write+operate:" + key.hash().text();
    }
}
