package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The partitions of players whose ids have a colon. */
class PlayerHomesTest {
    private static final List<String> PLAYERS =
            IntStream.range(0, 40).mapToObj(i -> "steam:" + 7_919 * i).toList();

    private final BoardGroup boards = BoardGroup.of(2);

    @Test
    void aNewLeaderboardSpreadsThem() {
        boards.open("partition", "hash");

        assertEquals(4, partitionsUsedAfterASplit());
    }

    @Test
    void aStoredLeaderboardStillFindsThem() {
        var rules = new Leaderboard.Rules(Operator.INCR, Tie.SHARED, RankedBy.ALL_PARTITIONS);
        boards.group()
                .submit(new Verb.Intent<>(
                        Route.shared(0), new OpenLeaderboard(0, rules, OpenLeaderboard.NEXT, "race", "")));
        boards.open("partition", "hash");

        assertEquals(1, partitionsUsedAfterASplit());
    }

    @Test
    void aReportThatWasRoutedForAnEarlierLeaderboardIsRefused() {
        boards.open("partition", "hash");
        var report = new ReportScore(Player.of(0, "race", "steam:1"), new ScoreReport(true, 1, Optional.empty()), true);

        assertEquals(SharedTable.STALE, boards.group().submit(new Verb.Intent<>(Route.of(0, "steam:1"), report)));
    }

    private long partitionsUsedAfterASplit() {
        PLAYERS.forEach(user -> boards.call("POST", "/scores", "user", user, "delta", 1L));
        BoardGroup children = boards.split();
        for (String user : PLAYERS) {
            children.call("POST", "/scores", "user", user, "delta", 1L);
            assertEquals(List.of("2"), BoardGroup.values(children.call("GET", "/users/{user}", "user", user), "score"));
        }
        return children.states().stream()
                .filter(state -> state.scores.count() > 0)
                .count();
    }
}
