package io.windlass.features.leaderboard.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.feature.contract.CalledFeature;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RevocationTest {
    private static final String BOARD = "/v1/leaderboards/{id}";
    private static final String REVOKE = "POST " + BOARD + "/users/{user}/revoke";
    private static final String HISTORY = "GET " + BOARD + "/users/{user}/history";

    private final CalledFeature<Leaderboards> boards = new CalledFeature<>(new LeaderboardFeature());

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
    void theTrailAndTheExportShowThatNoScoreIsLeft() {
        boards.call("POST " + BOARD + "/scores", "id", "chess", "user", "cheater", "delta", 1L, "name", "Eve");
        revoke("1:2");
        String trail = boards.call("GET " + BOARD + "/revocations", "id", "chess");
        assertTrue(trail.contains("\"score\":null,\"subscore\":null"), trail);
        String export = boards.call("GET /v1/users/{user_id}/scores", "user_id", "cheater");
        assertTrue(export.contains("\"score\":null") && export.contains("Eve"), export);
    }

    @Test
    void theExportListsTheLeaderboardsByTheirIds() {
        boards.call("POST /v1/leaderboards", "id", "bridge");
        boards.call("POST " + BOARD + "/scores", "id", "bridge", "user", "honest", "delta", 1L);
        String export = boards.call("GET /v1/users/{user_id}/scores", "user_id", "honest");
        assertTrue(export.matches(".*bridge.*chess.*"), export);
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
        String trail = boards.call(
                "GET " + BOARD + "/revocations", "id", "chess", "cursor", Integer.toString(Integer.MAX_VALUE));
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
        String first = boards.call("GET " + BOARD + "/revocations", "id", "chess", "limit", "1", "cursor", "0");
        assertTrue(first.contains("\"next_cursor\":\"1\""), first);
        String second = boards.call("GET " + BOARD + "/revocations", "id", "chess", "limit", "1", "cursor", "1");
        assertTrue(second.contains("\"lost_score\":1110"), second);
        assertTrue(second.contains("\"next_cursor\":null"), second);
    }

    @Test
    void aPositionOfAnotherPartitionMeansNothingHere() {
        assertTrue(revoke("7:4").contains("invalid-position"), revoke("7:4"));
    }

    @Test
    void theHistoryHasTheReportsThatStillCountWithTheirPositions() {
        assertEquals(List.of("1110 1:5", "110 1:4", "next 2"), history("cheater", "0"));
        assertEquals(List.of("10 1:3"), history("cheater", "2"));
        assertEquals(List.of(), history("cheater", Integer.toString(Integer.MAX_VALUE)));
        revoke("1:4");
        report("cheater", 0);
        report("cheater", 5);
        assertEquals(List.of("15 1:8", "10 1:3"), history("cheater", "0"));
        assertEquals(List.of("20 1:2"), history("honest", "0"));
    }

    @Test
    void aUserWithoutAScoreHasNoHistory() {
        revoke("1:0");
        String answer = boards.call(HISTORY, "id", "chess", "user", "cheater");
        assertTrue(answer.contains("user-not-ranked"), answer);
    }

    /** The score and position of each entry on a page of two, and then its next cursor. */
    private List<String> history(String user, String cursor) {
        String page = boards.call(HISTORY, "id", "chess", "user", user, "limit", "2", "cursor", cursor);
        assertTrue(page.contains("\"entries\""), page);
        return Pattern.compile("\"score\":(\\d+).*?\"(1:\\d+)\"|\"next_cursor\":\"(\\d+)")
                .matcher(page)
                .results()
                .map(m -> m.group(3) == null ? m.group(1) + " " + m.group(2) : "next " + m.group(3))
                .toList();
    }

    private String revoke(String from) {
        return boards.call(REVOKE, "id", "chess", "user", "cheater", "from", from, "reason", "aimbot");
    }

    private void report(String user, long delta) {
        boards.call("POST " + BOARD + "/scores", "id", "chess", "user", user, "delta", delta);
    }

    private String top() {
        return boards.call("GET " + BOARD, "id", "chess");
    }
}
