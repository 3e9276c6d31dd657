package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis refuses scores for different reasons, and has all of them afterwards. */
@Tag("full")
class RedisTroubleIT {

    @TempDir
    private static Path directory;

    private static Process server;
    private static Redis redis;
    private static RunningServer node;

    @BeforeAll
    static void start() throws Exception {
        int port = Launch.freePort();
        server = Redis.server(directory.resolve("redis"), port);
        redis = new Redis(port);
        redis.send("CONFIG SET maxmemory-policy allkeys-lru");
        node = Launch.on(directory.resolve("node"))
                .with("redis.server=redis://127.0.0.1:" + port)
                .startReady();
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
        redis.close();
        server.destroyForcibly().waitFor();
    }

    @Test
    void aBatchOfManyScoresArrivesWhole() throws IOException {
        open("many");
        String scores = IntStream.range(0, 5_000)
                .mapToObj(user -> "{\"user\":\"u%d\",\"score\":7}".formatted(user))
                .collect(Collectors.joining(","));
        node.client()
                .post("/v1/leaderboards/many/scores/batch", "{\"scores\":[" + scores + "]}")
                .expect(200);
        await("ZCOUNT leaderboard:many:1 7 7", ":5000");
    }

    @Test
    void scoresWithoutRoomArriveWhenThereIsRoom() throws IOException {
        open("full");
        redis.send("CONFIG SET maxmemory-policy noeviction");
        redis.send("CONFIG SET maxmemory 1");
        report("full", 5);
        node.awaitError("OOM command not allowed");
        redis.send("CONFIG SET maxmemory 0");
        await("ZSCORE leaderboard:full:1 ann", "$1 5");
    }

    @Test
    void scoresArriveWhenTheReplicaIsAMasterAgain() throws IOException {
        open("replica");
        redis.send("REPLICAOF 127.0.0.1 " + Launch.freePort());
        report("replica", 6);
        node.awaitError("READONLY You can't write");
        redis.send("REPLICAOF NO ONE");
        await("ZSCORE leaderboard:replica:1 ann", "$1 6");
    }

    @Test
    void aKeyOfAnotherTypeHoldsUpNoOtherLeaderboard() throws IOException {
        open("taken");
        open("free");
        redis.send("SET leaderboard:taken:1 text");
        report("taken", 1);
        report("free", 2);
        await("ZSCORE leaderboard:free:1 ann", "$1 2");
        node.awaitError("The Redis key leaderboard:taken:1 is not a sorted set");
        // when the key is free, the next score brings the earlier ones as well
        redis.send("DEL leaderboard:taken:1");
        node.client()
                .post("/v1/leaderboards/taken/scores", "{\"user\":\"bob\",\"score\":3}")
                .expect(200);
        await("ZSCORE leaderboard:taken:1 ann", "$1 1");
    }

    @Test
    void aPolicyThatEvictsLeaderboardsIsLogged() {
        node.awaitError("Redis may evict leaderboards");
    }

    private static void open(String id) {
        node.client().post("/v1/leaderboards", "{\"id\":\"" + id + "\"}").expect(201);
    }

    private static void report(String id, int score) {
        String body = "{\"user\":\"ann\",\"score\":" + score + "}";
        node.client().post("/v1/leaderboards/" + id + "/scores", body).expect(200);
    }

    private static void await(String question, String expected) throws IOException {
        Await.untilAsserted(() -> assertEquals(expected, redis.send(question), question));
    }
}
