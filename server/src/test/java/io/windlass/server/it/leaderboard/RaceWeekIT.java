package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.BoardStreams;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lap times, late scores and large sets on the ports of a real node. */
class RaceWeekIT {
    private static final String LAP = "/v1/leaderboards/lap";

    @TempDir
    private Path directory;

    @Test
    void aLapTimeIsExactOnEveryPortAndTheGraceOutlastsAKill() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory).with("resp.port=" + port);
        try (RunningServer node = launch.asProcess().startReady();
                Redis redis = new Redis(port)) {
            Client http = node.client();
            http.post("/v1/leaderboards", "{\"id\":\"lap\",\"decimals\":3,\"grace_seconds\":3600}")
                    .expect(201);
            List<String> heard = BoardStreams.watch(http, "lap");
            assertEquals(List.of(":1", "$5 61.25"), redis.send(List.of("ZADD lap 60.25 ann", "ZINCRBY lap 1 ann")));
            redis.send("HELLO 3");
            assertEquals(",61.25", redis.send("ZSCORE lap ann"));
            Await.until(() -> heard.toString().contains("\"score\":61.25,"));
            http.post(LAP + "/seasons/1/end", "{}").expect(200);
            node.kill();
        }
        try (RunningServer node = launch.startReady()) {
            Client http = node.client();
            http.post(LAP + "/scores/batch", """
                    {"scores":[{"user":"ann","delta":0.1,"season":1},{"user":"ann","delta":0.2}]}""").expect(200);
            http.get(LAP + "?season=1").has("/entries/0/score", "61.35");
            http.get(LAP).has("/entries/0/score", "0.2");
            Got part = http.get("/v1/users/ann/export").expect(200);
            while (!part.at("/source").endsWith("/scores")) {
                part = http.get("/v1/users/ann/export?part=" + part.at("/next_part"))
                        .expect(200);
            }
            part.has("/data/scores/1/entry/score", "61.35");
            String table = http.startGet(LAP + "?season=1", "Accept", "text/csv")
                    .join()
                    .body();
            assertTrue(table.contains("61.35,"), table);
        }
    }

    @Test
    @Tag("release")
    void aTransactionFoldsAndEmptiesALargeLeaderboard() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory).with("resp.port=" + port);
        try (RunningServer node = launch.asProcess().startReady();
                Redis redis = new Redis(port)) {
            node.client()
                    .post("/v1/leaderboards", "{\"id\":\"lap\",\"decimals\":2}")
                    .expect(201);
            for (int first = 0; first < 101_000; first += 1_000) {
                redis.send(IntStream.range(first, first + 1_000)
                        .mapToObj(i -> " " + i + ".25 u" + i)
                        .collect(Collectors.joining("", "ZADD lap", "")));
            }
            assertEquals(
                    "*2 :101000 :1",
                    redis.send(List.of("MULTI", "ZUNIONSTORE week 3 lap lap lap", "DEL lap", "EXEC"))
                            .get(3));
            node.kill();
        }
        try (RunningServer node = launch.startReady()) {
            node.client().get(LAP).has("/total", "0");
            node.client().get("/v1/leaderboards/week").has("/total", "101000").has("/entries/0/score", "302997.75");
        }
    }
}
