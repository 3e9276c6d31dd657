package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.rule.Deadlines;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DecimalScoresTest {
    private BoardGroup boards = BoardGroup.of(1);

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aLapTimeIsExactInEveryAnswer(String partition) {
        boards = BoardGroup.of(2);
        boards.open(
                "partition",
                partition,
                "order",
                "asc",
                "operator",
                "best",
                "decimals",
                3L,
                "grace_seconds",
                1L,
                "ranges",
                partition.equals("range") ? List.of(61L) : List.of());
        assertEquals(partition.equals("range"), boards.call("GET", "/settings").contains("[61]"));
        assertEquals(
                List.of("3"), BoardGroup.values(JsonText.of(boards.group().call("GET /v1/leaderboards")), "decimals"));
        assertScores("61.25", report("ann", "61.25"));
        assertScores("61.25", report("ann", "61.25"));
        assertScores("60", report("bob", "60"));
        String cheat = BoardGroup.values(report("ann", "0.001"), "position").get(0);
        assertScores("0.001 61.25", boards.call("GET", "/users/{user}/history", "user", "ann"));
        assertScores(
                "61.25", boards.call("POST", "/users/{user}/revoke", "user", "ann", "from", cheat, "reason", "cut"));
        assertEquals(List.of("0.001"), BoardGroup.values(boards.call("GET", "/revocations"), "lost_score"));
        assertScores("60 61.25 60 61.25", boards.call("GET", "/view", "user", "ann"));
        assertEquals(Map.of("race:1", Map.of("ann", "61.25", "bob", "60")), boards.mirror());

        assertTrue(boards.call("PUT", "/settings", "grace_seconds", 0L).contains("\"decimals\":3"));
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        boards.settle();
        assertScores("60 61.25", boards.call("GET", "", "season", "1"));
        assertScores("61.25", JsonText.of(boards.group().call("GET /v1/users/{user_id}/scores", "user_id", "ann")));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 61.25, invalid-field",
        "2, 61.255, invalid-field",
        "9, 1e-999999999, invalid-field",
        "9, 1e999999999, invalid-field",
        "2, 92233720368547759, score-out-of-range",
        "2, 92233720368547758.07, 92233720368547758.07"
    })
    void aScoreIsNeverRounded(long decimals, String score, String answer) {
        boards.open("decimals", decimals);
        assertTrue(report("ann", score).contains(answer));
    }

    @ParameterizedTest
    @CsvSource({
        "9007199254740991, 0, DONE",
        "9007199254740992, 0, invalid-field",
        "-9007199254740994, 0, invalid-field",
        "1152921504606846975, 0, DONE",
        "9223372036854775806, 0, DONE",
        "5, 1, invalid-field"
    })
    void theBackendRedisTakesOnlyScoresThatItRanksExactly(long delta, long subscore, String answer) {
        var rules = new Leaderboard.Rules(Operator.SET, Tie.SHARED, RankedBy.ENGINE);
        boards.group().partitions().get(0).submit(new OpenLeaderboard(0, rules, 0, "race", ""));
        boards.group().partitions().get(0).commitAll();
        report("ann", "1");

        String got = boards.call("POST", "/scores", "user", "ann", "delta", delta, "subscore", subscore);

        assertTrue(got.contains(answer), got);
    }

    @Test
    void theWinnersAndTheFinalFileHaveDecimals() {
        boards.open("decimals", 2L);
        report("ann", "61.25");
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        Leaderboards state = boards.states().get(0);
        state.winners().due(Deadlines.at(0)).forEach(boards.group().partitions().get(0)::submit);
        boards.group().partitions().get(0).commitAll();

        var ended = (Announcement)
                state.winners().effects(Deadlines.at(Long.MAX_VALUE)).get(0).call();
        assertScores("61.25", JsonText.of(Answer.done(ended.data())));
        FinalFile file = BoardGroup.FEATURE.finalFile(state, 0).orElseThrow();
        assertEquals("rank\tuser\tscore\tsubscore\n1\tann\t61.25\t0\n", file.next() + file.next());
    }

    @Test
    void aLeaderboardIsNotCreatedAgainWithOtherDecimals() {
        boards.open("decimals", 2L);
        assertTrue(JsonText.of(boards.group().call("POST /v1/leaderboards", "id", "race"))
                .startsWith("leaderboard-exists-different"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ZINCRBY race 0.2 c | 0.3",
                "ZINCRBY race 1 c | 1.1",
                "ZADD race INCR 61.299999999999997 d | 61.3",
                "ZADD race 1.255 d | invalid-field score",
                "ZADD z 1 a;ZINCRBY z 0.5 a;ZINCRBY z 0.25 a | 1; 1.5; 1.75",
                "ZADD race 92233720368547759 d | score-out-of-range {}",
                "ZMSCORE race a b | 61.25 61",
                "ZCOUNT race (61 61.25 | 1",
                "ZCOUNT race 1e-999999999 61.249 | 2",
                "ZREMRANGEBYSCORE race 0.1 (61.25 | 2",
                "ZPOPMAX race | a 61.25",
                "ZSCAN race 0 | 0 c 0.1 b 61 a 61.25",
                "ZADD z 2 a;ZUNIONSTORE z 2 z race;ZSCORE z a;EXPIRE z 9 | 1; 3; 63.25; 1",
                "ZADD z 1 a;ZINTERSTORE race 2 z race WEIGHTS 0.5 2;ZSCORE race a | 1; 1; 123",
                "ZUNIONSTORE z 1 race WEIGHTS 0.5;ZSCORE z a | 3; 30.625",
                "HSET z f v;RENAME race z;ZSCORE z a;EXISTS race | 1; OK; 61.25; 0"
            })
    void theRedisPortKnowsTheDecimals(String lines, String replies) {
        boards.open("decimals", 2L);
        boards.exec("ZADD race 61.25 a 61 b 1e-1 c");
        assertEquals(replies, boards.exec(lines.split(";")));
        boards.settle();
        assertEquals(
                boards.exec("ZSCORE z a"),
                boards.mirror().getOrDefault("z:1", Map.of()).getOrDefault("a", "null"));
    }

    private String report(String user, String score) {
        return boards.call("POST", "/scores", "user", user, "score", new BigDecimal(score), "event_id", score);
    }

    private static void assertScores(String expected, String answer) {
        assertEquals(expected, String.join(" ", BoardGroup.values(answer, "score")), answer);
    }
}
