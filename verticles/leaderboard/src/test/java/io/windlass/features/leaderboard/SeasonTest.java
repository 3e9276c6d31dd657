package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.LiveRun;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scores begin anew when a season is over, and the old ones can be read. */
class SeasonTest {
    private static final String BOARD = "GET /v1/leaderboards/{id}";
    private static final String USER = BOARD + "/users/{user}";
    private static final String SCORES = "POST /v1/leaderboards/{id}/scores";

    private final CalledFeature<Leaderboards> boards = new CalledFeature<>(new LeaderboardFeature());

    @BeforeEach
    void playForTwoDays() {
        boards.call("POST /v1/leaderboards", "id", "chess", "reset", "0 0 * * *");
        boards.call(SCORES, "id", "chess", "user", "u1", "delta", 5L, "event_id", "e1");
        boards.call(SCORES, "id", "chess", "user", "u2", "delta", 7L);
        boards.pass(Duration.ofDays(1));
        boards.call(SCORES, "id", "chess", "user", "u1", "delta", 1L);
    }

    @Test
    void aNewSeasonBeginsAtNothing() {
        has(boards.call(BOARD, "id", "chess"), "\"season\":2,\"total\":1");
        has(boards.call(USER, "id", "chess", "user", "u1"), "\"score\":1,");
        has(boards.call(USER, "id", "chess", "user", "u2"), "user-not-ranked");
    }

    @Test
    void anOldSeasonIsReadLikeThisOne() {
        has(boards.call(BOARD, "id", "chess", "season", "1"), "\"season\":1,\"total\":2");
        String standing = boards.call(USER, "id", "chess", "user", "u1", "season", "1");
        has(standing, "\"rank\":2,\"user\":\"u1\",\"score\":5,");
        has(boards.call(BOARD, "id", "chess", "season", "3"), "season-not-found");
        String all = boards.call(BOARD + "/seasons", "id", "chess");
        has(all, "{\"season\":2,\"total\":1,");
        has(all, "{\"season\":1,\"total\":2,");
    }

    @Test
    void aNewSeasonDoesNotShiftThePagesOfSeasons() {
        has(boards.call(BOARD + "/seasons", "id", "chess", "limit", "1"), "\"next_cursor\":\"1\"");
        boards.pass(Duration.ofDays(1));
        String rest = boards.call(BOARD + "/seasons", "id", "chess", "limit", "1", "cursor", "1");
        has(rest, "[{\"season\":1,\"total\":2,");
        has(rest, "\"next_cursor\":null");
    }

    @Test
    void anEventCountsOnceInAllSeasons() {
        has(boards.call(SCORES, "id", "chess", "user", "u1", "delta", 5L, "event_id", "e1"), "\"score\":5,");
        has(boards.call(USER, "id", "chess", "user", "u1"), "\"score\":1,");
    }

    private static void has(String answer, String text) {
        assertTrue(answer.contains(text), () -> answer + " lacks " + text);
    }

    @Test
    void inFormat2ASeasonEndsWithTheOldEvent() {
        boards.live().fallBack(true);
        boards.pass(Duration.ofDays(1));

        List<LiveRun.Entry> log = boards.live().log();
        assertTrue(log.stream().anyMatch(entry -> entry.type() == 0x0285));
        has(boards.call(BOARD, "id", "chess"), "\"season\":3,\"total\":0");
    }
}
