package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.friends.LivePhone;
import io.windlass.server.it.harness.BoardStreams;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The group {@code live} splits twice, and its clients notice nothing. */
@Tag("release")
class LiveSplitIT {
    private static final String BOARDS = "/v1/leaderboards";
    private static final String LIVE = "live";
    private static final int USERS = 12;
    private static final List<String> IDS = List.of("a", "b", "c", "d", "e", "hash", "few", "many");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void leaderboardsAndKeysReadAsBeforeAndGoOn(int founded) throws IOException {
        int port = Launch.freePort();
        Launch launch =
                Launch.on(directory).with("groups.live.partitions=" + founded).with("resp.port=" + port);
        List<String> last;
        try (RunningServer server = launch.asProcess().startReady();
                Redis redis = new Redis(port)) {
            Client node = server.client();
            open(node);
            IDS.forEach(id -> play(node, id, "first"));
            IDS.forEach(
                    id -> node.post(BOARDS + "/" + id + "/seasons/1/end", "").expect(200));
            for (int round = 1; round <= 2; round++) {
                playAndSplit(node, redis, founded, round);
            }
            IDS.forEach(id -> play(node, id, "last"));
            IDS.forEach(id -> assertEquals(scores(node, "a"), scores(node, id), id));
            node.get(BOARDS + "/many").has("/total", "" + USERS).has("/entries/0/score", "330");
            last = read(node, redis);
        }
        try (RunningServer server = launch.startReady();
                Redis redis = new Redis(port)) {
            assertEquals(last, read(server.client(), redis));
        }
    }

    @Test
    void watchesAndRedisFollow() throws Exception {
        int port = Launch.freePort();
        Process mirror = Redis.server(directory.resolve("redis"), port);
        Launch launch = Launch.on(directory.resolve("node")).with("redis.server=redis://127.0.0.1:" + port);
        try (RunningServer server = launch.startReady();
                Redis redis = new Redis(port)) {
            Client node = server.client();
            open(node);
            node.post(BOARDS, "{\"id\":\"outside\",\"backend\":\"redis\",\"tie\":\"shared\"}")
                    .expect(201);
            Map<String, List<String>> heard = new TreeMap<>();
            IDS.forEach(id -> heard.put(id, BoardStreams.watch(node, id)));
            for (int round = 1; round <= 3; round++) {
                String event = "e" + round;
                String best = "" + 110 * round;
                if (round > 1) {
                    Splits.split(node, LIVE, 1 << (round - 1));
                }
                IDS.forEach(id -> play(node, id, event));
                play(node, "outside", event);
                heard.values()
                        .forEach(text -> Await.until(() -> String.join("", text).contains("\"score\":" + best + ",")));
                Await.until(() ->
                        node.get(BOARDS + "/outside").at("/entries/0/score").equals(best));
                awaitMirror(redis, round);
            }
            redis.send("FLUSHALL");
            IDS.forEach(id -> play(node, id, "last"));
            Await.until(
                    () -> node.get(BOARDS + "/outside").at("/entries/0/score").equals("330"));
            awaitMirror(redis, 4);
        } finally {
            mirror.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void placesAndFriendsReadAsBeforeAndGoOn(int founded) throws Exception {
        try (RunningServer server =
                Launch.on(directory).with("groups.live.partitions=" + founded).startReady()) {
            Client node = server.client();
            for (int i = 0; i < USERS; i++) {
                node.put(
                                "/v1/businesses/osm:" + i,
                                "{\"name\":\"B\",\"categories\":[\"bar\",\"cafe\"],\"latitude\":48.%d,\"longitude\":16}"
                                        .formatted(100 + i))
                        .expect(201);
                node.put("/v1/users/app:" + i, "{\"name\":\"U\"}");
                node.put("/v1/users/app:" + i + "/friends/me", "{}").expect(201);
                node.put(
                                "/v1/users/app:" + i + "/friends/app:" + (i + 1) % USERS,
                                "{\"expires_at\":\"2100-01-01T00:00:00Z\"}")
                        .expect(201);
                node.post("/v1/users/app:" + i + "/friends/zoe/invite", "{}");
                locate(node, i, 0);
            }
            LivePhone me = LivePhone.of(node, "me");
            me.moveTo(37.5, 127);
            me.await("snapshot", "");
            awaitBothSides(node);
            for (int round = 1; round <= 2; round++) {
                List<String> before = readTown(node);
                Splits.split(node, LIVE, founded << round);
                assertEquals(before, readTown(node));
                for (int i = 0; i < USERS; i++) {
                    locate(node, i, round);
                    me.await("moved", "app:" + i);
                }
            }
            for (int i = 0; i < USERS; i++) {
                String user = "/v1/users/app:" + i;
                node.delete(user + (i % 2 == 0 ? "" : "/locations")).expect(200);
                assertEquals(
                        0,
                        node.get(user + "/locations?from=2026-01-01T00:00:00Z")
                                .expect(200)
                                .json()
                                .path("features")
                                .size());
            }
            Await.until(() ->
                    node.get("/v1/users/me/friends").json().path("friendships").size() == USERS / 2);
            Await.until(() -> IntStream.range(0, USERS)
                    .allMatch(i -> node.get("/v1/users/app:" + i + "/friends/app:" + (i + 1) % USERS)
                                    .status()
                            == 404));
        }
    }

    private static void locate(Client node, int user, int step) {
        node.post(
                        "/v1/locations",
                        "{\"locations\":[{\"user\":\"app:%d\",\"latitude\":37.50%d,\"longitude\":127}]}"
                                .formatted(user, step))
                .has("/accepted", "1");
    }

    /** A user in another partition sees a friendship shortly after its answer. */
    private static void awaitBothSides(Client node) {
        ToIntFunction<String> links = user -> node.get("/v1/users/" + user + "/friends")
                .json()
                .path("friendships")
                .size();
        Await.until(() -> links.applyAsInt("me") == USERS
                && links.applyAsInt("zoe") == USERS
                && IntStream.range(0, USERS).allMatch(i -> links.applyAsInt("app:" + i) == 4));
    }

    private static List<String> readTown(Client node) {
        List<String> paths = new ArrayList<>(List.of(
                "/v1/businesses",
                "/v1/users",
                "/v1/user-count",
                "/v1/users/me/friends",
                "/v1/users/zoe/friends",
                "/v1/search/nearest?latitude=48&longitude=16&k=20&category=cafe"));
        for (int i = 0; i < USERS; i++) {
            paths.addAll(List.of(
                    "/v1/businesses/osm:" + i,
                    "/v1/users/app:" + i + "/friends",
                    "/v1/users/app:" + i + "/locations?from=2026-01-01T00:00:00Z"));
        }
        return paths.stream().map(path -> node.get(path).expect(200).body()).toList();
    }

    private static void awaitMirror(Redis redis, int rounds) throws IOException {
        for (String id : IDS) {
            for (int user = 1; user < USERS; user++) {
                String score = " " + 10 * user * rounds;
                String read = "ZSCORE leaderboard:" + id + ":1 u" + user;
                Await.untilAsserted(() -> assertTrue(redis.send(read).endsWith(score), read));
            }
        }
    }

    private static void open(Client node) {
        Map<String, String> kinds = Map.of(
                "hash",
                ",\"partition\":\"hash\"",
                "few",
                ",\"partition\":\"range\",\"ranges\":[100]",
                "many",
                ",\"partition\":\"range\",\"ranges\":[20,40,70,100,150,200,300]");
        IDS.forEach(id -> node.post(BOARDS, "{\"id\":\"" + id + "\"" + kinds.getOrDefault(id, "") + "}")
                .expect(201));
    }

    private static void play(Client node, String id, String event) {
        IntStream.range(0, USERS).forEach(user -> report(node, id, user, 10 * user, event));
    }

    private static Got report(Client node, String id, int user, int delta, String event) {
        String name = id.equals("outside") ? "" : ",\"name\":\"N" + user + "\"";
        return node.post(
                        BOARDS + "/" + id + "/scores",
                        "{\"user\":\"u%d\",\"delta\":%d,\"event_id\":\"%s\"%s}".formatted(user, delta, event, name))
                .expect(200);
    }

    private static void revoke(Client node, String id, int user, String from) {
        node.post(BOARDS + "/" + id + "/users/u" + user + "/revoke", "{\"from\":\"" + from + "\",\"reason\":\"a bot\"}")
                .expect(200);
    }

    private static JsonNode scores(Client node, String id) {
        return node.get(BOARDS + "/" + id).json().path("entries");
    }

    private static List<String> read(Client node, Redis redis) throws IOException {
        List<String> all = new ArrayList<>(List.of(node.get(BOARDS).body(), redis.send("DBSIZE")));
        for (String id : IDS) {
            Stream.of("", "?season=1", "/seasons", "/revocations", "/users/u5/around", "/users/u1/history")
                    .forEach(path -> all.add(
                            node.get(BOARDS + "/" + id + path).expect(200).body()));
            all.add(redis.send("HGETALL h" + id));
        }
        node.get("/v1/users/u5/scores").expect(200).json().path("scores").forEach(one -> all.add(one.toString()));
        return all.stream().sorted().toList();
    }

    private static void playAndSplit(Client node, Redis redis, int founded, int round) throws IOException {
        String event = "e" + round;
        IDS.forEach(id -> play(node, id, event));
        IDS.forEach(id ->
                revoke(node, id, 1, report(node, id, 1, 5_000, "bot" + event).at("/position")));
        Map<String, String> cheats = new TreeMap<>();
        IDS.forEach(
                id -> cheats.put(id, report(node, id, 2, 7_000, "cheat" + event).at("/position")));
        for (String id : IDS) {
            assertEquals(
                    List.of(":1", ":1"),
                    redis.send(List.of("HSET h" + id + " " + event + " 1", "EXPIREAT h" + id + " 4000000000")));
        }
        String cursor = node.get(BOARDS + "/a?limit=5").at("/next_cursor");
        String page = node.get(BOARDS + "/a?limit=5&cursor=" + cursor).body();
        String outdated = node.get(BOARDS + "/hash?limit=5").at("/next_cursor");
        String revoked = BOARDS + "/hash/revocations?cursor="
                + node.get(BOARDS + "/hash/revocations?limit=1").at("/next_cursor");
        String older = round == 1
                ? ""
                : node.get(revoked).expect(200).json().path("entries").toString();
        List<String> before = read(node, redis);

        Splits.split(node, LIVE, founded << round);

        assertEquals(before, read(node, redis));
        if (round > 1) {
            assertEquals(
                    older, node.get(revoked).expect(200).json().path("entries").toString());
        }
        assertEquals(page, node.get(BOARDS + "/a?limit=5&cursor=" + cursor).body());
        assertTrue(
                node.get(BOARDS + "/hash?cursor=" + outdated).expect(400).body().contains("split"));
        IDS.forEach(id -> assertTrue(report(node, id, 3, 30, event).isReplay(), id));
        cheats.forEach((id, position) -> revoke(node, id, 2, position));
        IDS.forEach(id -> node.get(BOARDS + "/" + id + "/revocations").has("/entries/0/from", cheats.get(id)));
    }
}
