package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.leaderboard.api.LeaderboardPacked;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.page.PageCodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The result codes of scores in {@code binary-protocol.md} match those of the leaderboard. */
class ScoreCodesTest {
    /** The reasons for which a score, or the name of a leaderboard, can be refused. */
    private static final List<LeaderboardRejection> OF_SCORES = List.of(
            LeaderboardRejection.LEADERBOARD_NOT_FOUND,
            LeaderboardRejection.EVENT_EXISTS_DIFFERENT,
            LeaderboardRejection.SCORE_OUT_OF_RANGE,
            LeaderboardRejection.LEADERBOARD_SPREAD,
            LeaderboardRejection.LEADERBOARD_HAS_DECIMALS);

    @Test
    void thePageTellsEveryCodeOfAScore() throws IOException {
        Map<Integer, String> codes = new TreeMap<>();
        OF_SCORES.forEach(rejection -> codes.put(rejection.number(), rejection.code()));
        LeaderboardPacked.codes().forEach((code, number) -> codes.put(number, code));
        assertEquals(codes, PageCodes.under("Codes of scores"));
    }
}
