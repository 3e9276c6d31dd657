package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.feature.contract.CalledFeature;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderboardTest {
    private static final String SCORES = "POST /v1/leaderboards/{id}/scores";
    private static final String USER = "GET /v1/leaderboards/{id}/users/{user}";

    private final CalledFeature<Leaderboards> boards = new CalledFeature<>(new LeaderboardFeature());

    @Test
    void changesAddUp() {
        open("incr", "first");
        boards.call(SCORES, "id", "chess", "user", "u1", "delta", 5L);
        String answer = boards.call(SCORES, "id", "chess", "user", "u1", "delta", -2L);
        assertTrue(answer.contains("\"score\":3,"), answer);
    }

    @Test
    void theBetterScoreStays() {
        open("best", "first");
        boards.call(SCORES, "id", "chess", "user", "u1", "score", 120L);
        String answer = boards.call(SCORES, "id", "chess", "user", "u1", "score", 90L);
        assertTrue(answer.contains("\"score\":120,"), answer);
    }

    @Test
    void anEventCountsOnce() {
        open("incr", "first");
        Object[] report = {"id", "chess", "user", "u1", "delta", 5L, "event_id", "e1"};
        boards.call(SCORES, report);
        String again = boards.call(SCORES, report);
        assertTrue(again.contains("\"score\":5,"), again);
        report[5] = 6L;
        String other = boards.call(SCORES, report);
        assertTrue(other.startsWith("event-exists-different {\"differs\":[\"delta\"],"), other);
    }

    @Test
    void anEventCountsForEachUser() {
        open("incr", "first");
        boards.call(SCORES, "id", "chess", "user", "u1", "delta", 5L, "event_id", "e1");
        String answer = boards.call(SCORES, "id", "chess", "user", "u2", "delta", 6L, "event_id", "e1");
        assertTrue(answer.contains("\"score\":6,"), answer);
    }

    @Test
    void whoeverReachedAScoreFirstIsAhead() {
        open("set", "first");
        boards.call(SCORES, "id", "chess", "user", "u2", "score", 7L);
        boards.call(SCORES, "id", "chess", "user", "u1", "score", 7L);
        // the score that he has already
        boards.call(SCORES, "id", "chess", "user", "u2", "score", 7L);
        assertEquals(1, rank("u2"));
        assertEquals(2, rank("u1"));
    }

    @Test
    void equalScoresShareARank() {
        open("set", "shared");
        four();
        assertEquals(2, rank("u2"));
        assertEquals(2, rank("u3"));
        assertEquals(4, rank("u4"));
    }

    @Test
    void theNextRankFollowsASharedOne() {
        open("set", "dense");
        four();
        assertEquals(2, rank("u3"));
        assertEquals(3, rank("u4"));
    }

    @Test
    void friendsHaveRanksAmongThemselves() {
        open("set", "shared");
        four();
        String answer = boards.call(
                "POST /v1/leaderboards/{id}/members", "id", "chess", "users", List.of("u4", "nobody", "u3", "u2"));
        assertEquals(
                "1 u2, 1 u3, 3 u4",
                answer.replaceAll(".*?\"rank\":(\\d+),\"user\":\"(u\\d)\"[^}]*", ", $1 $2")
                        .replaceAll("^, |\\}.*$", ""));
    }

    @Test
    void aScoreThatLeavesTheRangeIsRefused() {
        open("incr", "first");
        boards.call(SCORES, "id", "chess", "user", "u1", "delta", Long.MAX_VALUE);
        String answer = boards.call(SCORES, "id", "chess", "user", "u1", "delta", 1L);
        assertTrue(answer.contains("score-out-of-range"), answer);
    }

    @Test
    void aUserWithoutAScoreHasNoRank() {
        open("incr", "first");
        String answer = boards.call(USER, "id", "chess", "user", "nobody");
        assertTrue(answer.contains("user-not-ranked"), answer);
    }

    @Test
    void anUnknownLeaderboardIsNotFound() {
        String answer = boards.call(USER, "id", "chess", "user", "u1");
        assertTrue(answer.contains("leaderboard-not-found"), answer);
    }

    private void open(String operator, String tie) {
        boards.call("POST /v1/leaderboards", "id", "chess", "operator", operator, "tie", tie);
    }

    private void four() {
        boards.call(SCORES, "id", "chess", "user", "u1", "score", 9L);
        boards.call(SCORES, "id", "chess", "user", "u2", "score", 7L);
        boards.call(SCORES, "id", "chess", "user", "u3", "score", 7L);
        boards.call(SCORES, "id", "chess", "user", "u4", "score", 5L);
    }

    private int rank(String user) {
        String answer = boards.call(USER, "id", "chess", "user", user);
        return Integer.parseInt(answer.replaceAll(".*\"rank\":(\\d+).*", "$1"));
    }
}
