package io.windlass.features.leaderboard.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.feature.contract.CalledFeature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RevocationTest {
    private static final String BOARD = "/v1/leaderboards/{id}";
    private static final String REVOKE = "POST " + BOARD + "/users/{user}/revoke";

    private final CalledFeature<Leaderboards> boards =
            new CalledFeature<>(new LeaderboardFeature());

    @BeforeEach
    void aPlayerWithThreeScores() {
        boards.call("POST /v1/leaderboards", "id", "chess");
        report("honest", 20);
        report("cheater", 10);
        report("cheater", 100);
        report("cheater", 1_000);
    }

    @Test
    void whatWasReportedSinceDoesNotCount() {
        String answer = revoke("1:4");
        assertTrue(answer.contains("\"score\":10,"), answer);
        assertTrue(top().contains("\"rank\":1,\"user\":\"honest\""), top());
    }

    @Test
    void whoHadNothingBeforeHasNothingAgain() {
        String answer = revoke("1:2");
        assertTrue(answer.contains("\"score\":null"), answer);
        assertTrue(top().contains("\"total\":1"), top());
    }

    @Test
    void fromTheBeginningNothingIsLeft() {
        String answer = revoke("1:0");
        assertTrue(answer.contains("\"score\":null"), answer);
        assertTrue(top().contains("\"total\":1"), top());
    }

    @Test
    void aPositionThatIsStillToComeChangesNothing() {
        String answer = revoke("1:999999999999999999");
        assertTrue(answer.contains("\"score\":1110,"), answer);
    }

    @Test
    void aPageFarBehindTheEndIsEmpty() {
        revoke("1:4");
        String trail =
                boards.call(
                        "GET " + BOARD + "/revocations",
                        "id",
                        "chess",
                        "cursor",
                        Integer.toString(Integer.MAX_VALUE));
        assertTrue(trail.contains("\"entries\":[]"), trail);
        assertTrue(trail.contains("\"next_cursor\":null"), trail);
    }

    @Test
    void sentAgainItChangesNothing() {
        revoke("1:4");
        int events = boards.live().log().size();
        String again = revoke("1:4");
        assertTrue(again.contains("\"score\":10,"), again);
        assertEquals(events, boards.live().log().size());
    }

    @Test
    void laterScoresCountFromThere() {
        revoke("1:4");
        report("cheater", 5);
        assertTrue(top().contains("\"user\":\"cheater\",\"score\":15,"), top());
        // when it turns out that he cheated before as well
        revoke("1:3");
        assertTrue(top().contains("\"total\":1"), top());
    }

    @Test
    void itIsKeptWhoseAndWhy() {
        revoke("1:5");
        revoke("1:4");
        String trail = boards.call("GET " + BOARD + "/revocations", "id", "chess");
        assertTrue(trail.contains("\"lost_score\":1110"), trail);
        assertTrue(trail.contains("\"lost_score\":110"), trail);
        assertTrue(trail.contains("\"reason\":\"aimbot\""), trail);
        String first = boards.call("GET " + BOARD + "/revocations", "id", "chess", "limit", "1");
        assertTrue(first.contains("\"next_cursor\":\"1\""), first);
        String second =
                boards.call(
                        "GET " + BOARD + "/revocations",
                        "id",
                        "chess",
                        "limit",
                        "1",
                        "cursor",
                        "1");
        assertTrue(second.contains("\"lost_score\":1110"), second);
        assertTrue(second.contains("\"next_cursor\":null"), second);
    }

    @Test
    void aPositionOfAnotherPartitionMeansNothingHere() {
        assertTrue(revoke("7:4").contains("invalid-position"), revoke("7:4"));
    }

    private String revoke(String from) {
        return boards.call(
                REVOKE, "id", "chess", "user", "cheater", "from", from, "reason", "aimbot");
    }

    private void report(String user, long delta) {
        boards.call("POST " + BOARD + "/scores", "id", "chess", "user", user, "delta", delta);
    }

    private String top() {
        return boards.call("GET " + BOARD, "id", "chess");
    }
}
