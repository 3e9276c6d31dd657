package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Redis port keeps fractions and the order of ties. */
@Tag("leaderboard")
class RedisPromisesIT {
    @TempDir
    private static Path data;

    private static final int PORT = Launch.freePort();
    private static RunningServer node;
    private static Redis redis;

    @BeforeAll
    static void start() throws IOException {
        node = Launch.on(data).with("resp.port=" + PORT).startReady();
        redis = new Redis(PORT);
    }

    @AfterAll
    static void stop() throws IOException {
        redis.close();
        node.close();
    }

    @Test
    void aKeyGainsTheDecimalsThatItsScoresNeed() throws IOException {
        assertEquals(
                List.of(":1", ":1", ":1", ":1", "$6 61.375", "*3 $2 cy $3 ann $3 bob"),
                redis.send(List.of(
                        "ZADD laps 61 ann",
                        "ZADD laps 61 bob",
                        "EXPIRE laps 900",
                        "ZADD laps 61.25 cy",
                        "ZINCRBY laps 0.125 cy",
                        "ZREVRANGE laps 0 -1")));
        assertTrue(Long.parseLong(redis.send("TTL laps").substring(1)) > 0);
        // and loses them when it has no members
        assertEquals(List.of(":1", ":1"), redis.send(List.of("DEL laps", "ZADD laps 9000000000000000000 ann")));
        assertTrue(redis.send("ZADD laps 0.5 bob").contains("does not fit"));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 12_000})
    void aUnionTakesFractionalWeights(int size) throws IOException {
        fill("day", size);
        assertEquals(":" + size, redis.send("ZUNIONSTORE decayed 1 day WEIGHTS 0.9"));
        assertEquals("$3 2.7", redis.send("ZSCORE decayed " + name(3)));
        assertEquals("$3 3.5", redis.send("ZINCRBY day 0.5 " + name(3)));
    }

    @Test
    void aScanMissesNobodyWhenItsKeyGainsDecimals() throws IOException {
        fill("scanned", 1_000);
        Set<String> seen = new HashSet<>();
        String cursor = "0";
        do {
            List<String> words =
                    List.of(redis.send("ZSCAN scanned " + cursor + " COUNT 300").split(" ", -1));
            cursor = words.get(2);
            seen.addAll(words);
            redis.send("ZADD scanned 0.5 x");
        } while (!cursor.equals("0"));

        assertEquals(
                1_000,
                IntStream.range(0, 1_000).filter(i -> seen.contains(name(i))).count());
    }

    @Test
    void aKeyOfMoreThanAHundredThousandMembersSaysHowItGainsDecimals() throws IOException {
        fill("large", 100_000);
        assertEquals(":1", redis.send("ZADD large 0.5 one-more"));

        String refusal = redis.send("ZADD large 0.25 one-more");

        assertTrue(refusal.endsWith("ZUNIONSTORE key 1 key WEIGHTS 1.0"), refusal);
        assertEquals(
                List.of(":100001", ":0"),
                redis.send(List.of("ZUNIONSTORE large 1 large WEIGHTS 1.0", "ZADD large 0.25 one-more")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ZADD b 0.1234567891 x",
                "ZADD b inf x",
                "ZUNIONSTORE b 1 a WEIGHTS 0.0000000001",
                "ZINCRBY a 9223372036854775807 x"
            })
    void aTransactionWithAScoreThatDoesNotFitChangesNothing(String misfit) throws IOException {
        redis.send("ZADD a 7 x");

        List<String> replies = redis.send(List.of("MULTI", "ZADD a 1 y", misfit, "DEL a", "EXEC", "ZRANGE a 0 -1"));

        assertTrue(replies.get(4).startsWith("-ERR "), replies::toString);
        assertEquals("*1 $1 x", replies.get(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {900, 12_000})
    void copiesKeepTheOrderOfTies(int size) throws IOException {
        // given free places all over the store of names
        fill("lobby", size);
        fill("week", size);
        redis.send(IntStream.range(0, size / 2)
                .mapToObj(i -> "ZREM lobby " + name(2 * i))
                .toList());
        String order = redis.send("ZREVRANGE week 0 -1");

        for (String copy : List.of(
                "ZUNIONSTORE copy 1 week",
                "ZINTERSTORE copy 2 copy week",
                "RENAME week copy",
                "ZADD copy XX INCR 0.0 " + name(0),
                "ZUNIONSTORE copy 1 copy WEIGHTS 1.5")) {
            assertFalse(redis.send(copy).startsWith("-"), copy);
            assertEquals(order, redis.send("ZREVRANGE copy 0 -1"), copy);
        }
        // then pages have that order too, and a later score ranks behind its ties
        List<String> paged = new ArrayList<>();
        for (String cursor = "0"; !cursor.isEmpty(); ) {
            JsonNode page = node.client()
                    .get("/v1/leaderboards/copy?limit=97" + (cursor.equals("0") ? "" : "&cursor=" + cursor))
                    .json();
            paged.addAll(page.findValuesAsText("user"));
            cursor = page.path("next_cursor").asText("");
        }
        assertEquals(order.replaceAll("[*$][0-9]+ ", ""), String.join(" ", paged));
        assertEquals(List.of(":1", ":0"), redis.send(List.of("ZADD copy 0 late", "ZRANK copy late")));
        redis.send("DEL copy");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 12_000})
    void theHistoryOfACopyIsTruncatedAndCannotBeRevoked(int size) throws IOException {
        fill("part", size);
        redis.send("ZUNIONSTORE total 2 part part");
        String player = "/v1/leaderboards/total/users/" + name(3);
        String later = node.client()
                .post("/v1/leaderboards/total/scores", "{\"user\":\"" + name(3) + "\",\"delta\":99}")
                .at("/position");
        String copied = node.client()
                .get(player + "/history")
                .has("/truncated", "true")
                .has("/entries/1/score", "6")
                .at("/entries/1/position");

        node.client()
                .post(player + "/revoke", "{\"from\":\"" + copied + "\",\"reason\":\"bot\"}")
                .expect(409)
                .has("/code", "score-was-copied");

        node.client()
                .post(player + "/revoke", "{\"from\":\"" + later + "\",\"reason\":\"bot\"}")
                .has("/score", "6");
        node.client().delete("/v1/leaderboards/total").expect(200);
    }

    /** Gives a key members with few different scores, in commands of many. */
    private static void fill(String key, int size) throws IOException {
        redis.send("DEL " + key);
        for (int from = 0; from < size; from += 2_000) {
            redis.send("ZADD " + key
                    + IntStream.range(from, Math.min(size, from + 2_000))
                            .mapToObj(i -> " " + i % 7 + " " + name(i))
                            .collect(Collectors.joining()));
        }
    }

    private static String name(int player) {
        return "p".repeat(1 + player % 11) + player;
    }
}
