package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis has the scores of every member, also those that changed while it was away. */
@Tag("full")
class RedisMirrorIT {
    private static final String BOARD = "/v1/leaderboards/chess";

    @TempDir
    private Path directory;

    @Test
    void theSortedSetsOfRedisFollow() throws Exception {
        int port = Launch.freePort();
        int ownPort = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node"))
                .with("redis.server=redis://127.0.0.1:" + port)
                .with("resp.port=" + ownPort);
        try (RunningServer node = launch.startReady()) {
            Client client = node.client();
            client.post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
            // given scores from before Redis was there
            play(client, 30);
            Process server = Redis.server(directory.resolve("redis"), port);
            try (Redis redis = new Redis(port);
                    Redis windlass = new Redis(ownPort)) {
                awaitSame(client, redis);
                // when members get more, less, and none at all
                play(client, 40);
                Got cheat = report(client, 7, 500);
                String since = "{\"from\":\"" + cheat.at("/position") + "\",\"reason\":\"a bot\"}";
                client.post(BOARD + "/users/u7/revoke", since).expect(200);
                Got first = report(client, 99, 1);
                since = "{\"from\":\"" + first.at("/position") + "\",\"reason\":\"a bot\"}";
                client.post(BOARD + "/users/u99/revoke", since).expect(200).has("/score", "null");
                awaitSame(client, redis);
                storeRenameAndExpire(client, windlass, redis);
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    @Tag("release")
    void aRedisThatIsAddedLaterGetsTheScoresWhoseEventsHaveExpired() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node"))
                .with("log.segment.bytes=1048576")
                .with("snapshot.bytes=1048576");
        Launch longAgo = launch.asProcess().at(WallClock.at(Instant.now().minus(Duration.ofDays(40))));
        try (RunningServer node = longAgo.startReady()) {
            node.client().post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
            node.client().post("/v1/leaderboards", "{\"id\":\"go\"}").expect(201);
            reportMany(node.client(), BOARD);
            node.client().post(BOARD + "/seasons/1/end", "{}").expect(200);
            play(node.client(), 3);
            for (int i = 0; i < 30; i++) {
                reportMany(node.client(), "/v1/leaderboards/go");
            }
        }
        try (RunningServer node = launch.asProcess().startReady()) {
            node.client().post("/v1/cluster/clock", "").expect(200);
            Await.untilAsserted(() -> {
                reportMany(node.client(), "/v1/leaderboards/go");
                node.client().get(BOARD + "/users/u0/history?season=1").has("/truncated", "true");
            });
        }
        Process server = Redis.server(directory.resolve("redis"), port);
        try (RunningServer node =
                        launch.with("redis.server=redis://127.0.0.1:" + port).startReady();
                Redis redis = new Redis(port)) {
            node.client().get(BOARD).has("/total", "3");
            List<String> counts = List.of("ZCARD leaderboard:chess:1", "ZCARD leaderboard:chess:2");
            Await.untilAsserted(() -> assertEquals(List.of(":2500", ":3"), redis.send(counts)));
            redis.send("FLUSHALL");
            Await.untilAsserted(() -> assertEquals(List.of(":2500", ":3"), redis.send(counts)));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static void reportMany(Client client, String board) {
        String body = IntStream.range(0, 2_500)
                .mapToObj(i -> "{\"user\":\"u%d\",\"delta\":%d}".formatted(i, i % 7))
                .collect(Collectors.joining(",", "{\"scores\":[", "]}"));
        client.post(board + "/scores/batch", body).expect(200);
    }

    @Test
    void theDeletionInOnePartitionSparesTheSuccessorsScoresOfTheOthers() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node"))
                .with("redis.server=redis://127.0.0.1:" + port)
                .with("groups.live.partitions=3");
        try (RunningServer node = launch.startReady()) {
            Client client = node.client();
            String board = "{\"id\":\"chess\",\"partition\":\"hash\"}";
            client.post("/v1/leaderboards", board).expect(201);
            // One partition has more to send before its deletion than the others.
            for (int i = 0; i < 200; i++) {
                report(client, 0, 1);
            }
            play(client, 30);
            client.delete(BOARD).expect(200);
            client.post("/v1/leaderboards", board).expect(201);
            play(client, 12);
            for (int i = 0; i < 60; i++) {
                client.post(BOARD + "/scores", "{\"user\":\"u%d:%d\",\"delta\":1}".formatted(i % 6, i))
                        .expect(200);
            }

            Process server = Redis.server(directory.resolve("redis"), port);
            try (Redis redis = new Redis(port)) {
                awaitSame(client, redis);
                client.delete(BOARD).expect(200);
                Await.untilAsserted(() -> assertEquals(":0", count(redis)));
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void aDeletedIdKeepsItsPartitioningSinceTheDeletionMayReachRedisLast() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node"))
                .with("redis.server=redis://127.0.0.1:" + Launch.freePort())
                .with("resp.port=" + port)
                .with("groups.live.partitions=3");
        String single = "{\"id\":\"%s\"}";
        String hash = "{\"id\":\"%s\",\"partition\":\"hash\"}";
        try (RunningServer node = launch.startReady();
                Redis windlass = new Redis(port)) {
            Client client = node.client();
            client.post("/v1/leaderboards", single.formatted("chess")).expect(201);
            client.post("/v1/leaderboards", hash.formatted("go")).expect(201);
            client.delete(BOARD).expect(200);
            client.delete("/v1/leaderboards/go").expect(200);

            client.post("/v1/leaderboards", hash.formatted("chess"))
                    .problem(409, "partitioning-differs", "not-executed", "never");
            client.post("/v1/leaderboards", single.formatted("go"))
                    .problem(409, "partitioning-differs", "not-executed", "never");
            assertEquals("-ERR " + LeaderboardRejection.PARTITIONING_DIFFERS.title(), windlass.send("ZADD go 1 a"));

            assertEquals(":1", windlass.send("ZADD chess 1 a"));
            client.post("/v1/leaderboards", hash.formatted("go")).expect(201);
        }
    }

    private static void storeRenameAndExpire(Client client, Redis windlass, Redis redis) throws IOException {
        windlass.send(List.of("ZADD few 2 u1 3 new", "ZUNIONSTORE next 2 few few", "HSET names a b"));
        assertEquals("+OK", windlass.send("RENAME next chess"));
        client.get(BOARD).has("/total", "2");
        awaitSame(client, redis);
        assertEquals(":1", windlass.send("PEXPIRE few 1"));
        String gone = "EXISTS leaderboard:few:1 leaderboard:next:1 leaderboard:names:1";
        Await.untilAsserted(() -> assertEquals(":0", redis.send(gone)));
    }

    private static void awaitSame(Client client, Redis redis) throws IOException {
        List<String> expected = new ArrayList<>();
        client.get(BOARD + "?limit=1000")
                .json()
                .at("/entries")
                .forEach(one -> expected.add(one.at("/user").asText() + " " + one.at("/score")));
        Await.untilAsserted(() -> {
            List<String> seen = new ArrayList<>();
            for (String line : expected) {
                String user = line.substring(0, line.indexOf(' '));
                String score = redis.send("ZSCORE leaderboard:chess:1 " + user);
                seen.add(user + " " + score.substring(score.indexOf(' ') + 1));
            }
            assertEquals(expected, seen);
            assertEquals(":" + expected.size(), count(redis));
        });
    }

    private static String count(Redis redis) throws IOException {
        return redis.send("ZCARD leaderboard:chess:1");
    }

    private static void play(Client client, int players) {
        for (int player = 0; player < players; player++) {
            report(client, player, player % 9);
        }
    }

    private static Got report(Client client, int player, int delta) {
        String body = "{\"user\":\"u%d\",\"delta\":%d}".formatted(player, delta);
        return client.post(BOARD + "/scores", body).expect(200);
    }
}
