package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.features.leaderboard.spread.SpreadRanks;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.feature.contract.SplitRuns;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that archives its seasons answers like one that keeps them in memory. */
class PastSeasonsTest {
    private static final int PLAYERS = 40;
    private static final String USER = "/users/{user}";
    private static final String SEASON = "/seasons/{season}";

    private final Random random = new Random(3);
    private final Map<String, String> lastReports = new HashMap<>();
    private BoardGroup kept = BoardGroup.of(2);
    private BoardGroup archived = BoardGroup.of(2);

    @ParameterizedTest
    @CsvSource({
        "single, first, desc",
        "single, shared, asc",
        "single, dense, desc",
        "single, dense, asc",
        "hash, shared, desc",
        "range, shared, asc"
    })
    void answersStayWhileScoresMoveAndAreCorrected(String partition, String tie, String order) {
        play(partition, tie, order);
        for (int moved = 6; moved < PLAYERS + 12; moved += 12) {
            int end = moved;
            archived.settle(
                    Long.MAX_VALUE,
                    due -> due instanceof SeasonCommand.ArchiveScores step
                            ? Optional.of(step)
                                    .filter(any -> step.from() < end)
                                    .map(any -> new SeasonCommand.ArchiveScores(
                                            step.season(),
                                            step.from(),
                                            step.members().stream().limit(3).toList()))
                            : Optional.of(due));
            archived.age();
            compare();
            correct();
            compare();
        }
        assertTrue(archived.rows().get("scores") <= 21, archived.rows()::toString);
        archived.group()
                .partitions()
                .forEach(one -> assertEquals(
                        one.tables().digest(), SplitRuns.replayed(one, 2).digest()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void answersStayThroughASplit(String partition) {
        play(partition, "shared", "desc");
        archived.settle();
        correct();
        kept = kept.split();
        archived = archived.split();
        assertEquals(
                !partition.equals("single"),
                archived.group().call("GET /v1/leaderboards/{id}", "id", "race", "season", "1") instanceof Unavailable);
        compareExports();
        archived.settle();
        compare();
        assertEquals(null, archived.rows().get("remains"));
        assertTrue(archived.rows().get("scores") <= 12, archived.rows()::toString);
    }

    @Test
    void ranksWaitUntilASplitHasDividedTheirSeason() {
        play("hash", "shared", "desc");
        archived.settle();
        archived = archived.split();
        var read = ReadRequest.read(
                0,
                archived.group().partitions().get(0).shared(),
                List.of(LeaderboardFields.ID, LeaderboardFields.LIMIT),
                Map.of("id", "race"));
        var plan = SpreadRanks.plan(((Read.Good<Request>) read).value(), Optional.of(1L), SpreadRanks::seasons);

        var pause = (Plan.Pending<Leaderboards, Answer>) Plans.next(plan.begin(4), archived.group());
        archived.settle();

        assertTrue(
                Plans.run(pause.next().apply(Plan.OK), archived.group(), archived.group()::submit)
                        instanceof Answer.Accepted);
    }

    @ParameterizedTest
    @CsvSource({"single, false", "single, true", "hash, true", "range, false", "range, true"})
    void aPastSeasonIsDeletedAlone(String partition, boolean isArchived) {
        play(partition, "shared", "desc");
        archived.call("POST", SEASON + "/end", "season", "2");
        archived.call("POST", SEASON + "/end", "season", "3");
        archived.settle(isArchived ? Long.MAX_VALUE : 0, Optional::of);
        assertEquals("season-running {}", archived.call("DELETE", SEASON, "season", "4"));
        assertEquals("season-not-found {}", archived.call("DELETE", SEASON, "season", "5"));
        for (String season : List.of("3", "1")) {
            assertEquals(
                    List.of(season), BoardGroup.values(archived.call("DELETE", SEASON, "season", season), "season"));
            assertEquals("season-not-found {}", archived.call("GET", "", "season", season));
        }
        archived.settle();
        assertEquals(List.of("2"), BoardGroup.values(archived.call("GET", "/seasons", "limit", "1"), "next_cursor"));
        String list = archived.call("GET", "/seasons");
        assertEquals(
                "[4, 2] [0, 1] [null]",
                BoardGroup.values(list, "season") + " " + BoardGroup.values(list, "total") + " "
                        + BoardGroup.values(list, "next_cursor"));
        assertEquals(null, archived.rows().get("scores"));
        assertEquals(
                Map.of("single", 2L, "hash", 4L, "range", 8L).get(partition),
                archived.rows().get("seasons"));
    }

    @Test
    void onlyATenantThatIsShortOfMemoryArchivesASeasonAtItsEnd() {
        archived = BoardGroup.of(1);
        archived.open();
        archived.call("POST", "/scores", "user", "ann", "score", 1L);
        Leaderboards state = archived.states().get(0);
        long season = state.leaderboard(1).season();
        archived.call("POST", SEASON + "/end", "season", "1");
        Deadlines end = Deadlines.at(state.season(season).endedAtNanos());
        archived.settle(end.nowNanos(), Optional::of);
        assertEquals(1, archived.rows().get("scores"));
        assertEquals(List.of(), BoardGroup.FEATURE.evictions(state, end, tenant -> tenant == 1));

        BoardGroup.FEATURE
                .evictions(state, end, tenant -> tenant == 0)
                .forEach(command -> archived.group().submit(new Verb.Intent<>(Route.at(0), command)));
        archived.settle(end.nowNanos(), Optional::of);
        assertEquals(null, archived.rows().get("scores"));
        assertEquals(List.of("ann"), BoardGroup.values(archived.call("GET", "", "season", "1"), "user"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aNameOutlastsItsSeasonsUntilItsPlayerOrLeaderboardIsDeleted(String partition) {
        play(partition, "shared", "desc");
        archived.call("POST", SEASON + "/end", "season", "2");
        archived.settle();
        assertEquals(PLAYERS, archived.rows().get("player-names"));
        archived.call("DELETE", USER, "user", "u1", "season", "1");
        List.of("1", "2").forEach(season -> archived.call("DELETE", SEASON, "season", season));
        archived.settle();
        assertEquals(PLAYERS - 1, archived.rows().get("player-names"));
        archived.group().call("DELETE /v1/users/{user_id}/scores", "user_id", "u2");
        assertEquals(PLAYERS - 2, archived.rows().get("player-names"));

        archived.call("POST", "/scores", "user", "u0", "score", 1L);
        assertEquals(List.of("Renamed"), BoardGroup.values(archived.call("GET", ""), "name"));
        archived.call("DELETE", "");
        archived.settle();
        assertEquals(null, archived.rows().get("player-names"));
    }

    @Test
    void aNameWithoutAScoreCountsToItsLeaderboard() {
        archived = BoardGroup.of(1);
        archived.open();
        archived.call("POST", "/scores", "user", "ann", "score", 1L, "name", "Ann");
        archived.call("POST", SEASON + "/end", "season", "1");
        archived.call("DELETE", SEASON, "season", "1");
        archived.settle();
        Profiles.PlayerName name = Profiles.PlayerName.ROWS
                .in(archived.group().partitions().get(0).tables().committed())
                .find(new Profiles.Holder(1, Player.of(0, "race", "ann").member()))
                .orElseThrow();

        assertEquals(
                Optional.of(BoardHolders.LEADERBOARD.of(0, "race")),
                BoardGroup.FEATURE.holder(archived.states().get(0), name));
    }

    @Test
    void aDeletedLeaderboardTakesItsArchivedSeasonsAlong() {
        play("single", "shared", "desc");
        archived.call("PUT", "/settings", "tie", "dense");
        archived.settle();
        archived.call(
                "POST",
                USER + "/revoke",
                "user",
                "u1",
                "from",
                lastReports.get("u1"),
                "reason",
                "a bot",
                "season",
                "1");
        archived.call("DELETE", "");
        archived.settle();
        assertEquals(Map.of("numbering", 2L), archived.rows());
    }

    @Test
    void theSeasonOfALeaderboardInRedisLeavesMemoryToo() {
        Leaderboard.Rules rules = new Leaderboard.Rules(Operator.SET, Tie.SHARED, RankedBy.ENGINE);
        List.of(kept, archived)
                .forEach(one -> one.group()
                        .submit(new Verb.Intent<>(Route.of(0, "race"), new OpenLeaderboard(0, rules, 0, "race", ""))));
        IntStream.range(0, PLAYERS).forEach(i -> both("POST", "/scores", "user", "u" + i, "score", random.nextLong(9)));
        both("POST", SEASON + "/end", "season", "1");
        archived.settle();
        assertEquals(null, archived.rows().get("scores"));
        both("DELETE", USER, "user", "u1", "season", "1");
        both("GET", "/seasons");
        compareExports();
    }

    @Test
    void anEventOfFormat2FindsItsUserInTheArchive() {
        archived = BoardGroup.of(1);
        archived.open();
        archived.call("POST", "/scores", "user", "ann", "score", 1L);
        archived.call("POST", SEASON + "/end", "season", "1");
        archived.settle();
        Scored old = new Scored(
                1,
                Leaderboard.member(Player.of(0, "race", "ann").member(), 1),
                Optional.empty(),
                new ScoreReport(false, 1, Optional.empty()),
                Held.NOTHING,
                new Points(1, 0),
                Optional.empty());

        assertEquals(
                "race/ann",
                old.noticesAfterHeir(archived.states().get(0), new Moment(1, 2, 0))
                        .get(0)
                        .key());
    }

    private void play(String partition, String tie, String order) {
        List<Long> ranges = partition.equals("range") ? List.of(6L) : List.of();
        List.of(kept, archived)
                .forEach(one -> one.open("partition", partition, "tie", tie, "order", order, "ranges", ranges));
        for (int i = 0; i < 2 * PLAYERS; i++) {
            String user = "u" + i % PLAYERS;
            String answer = both(
                    "POST",
                    "/scores",
                    "user",
                    user,
                    "score",
                    random.nextLong(12),
                    "subscore",
                    random.nextLong(2),
                    "name",
                    "N" + i,
                    "metadata",
                    Map.of("car", "x".repeat(i + 1)));
            lastReports.put(user, BoardGroup.values(answer, "position").get(0));
        }
        both("POST", SEASON + "/end", "season", "1");
        both("POST", "/scores", "user", "u0", "score", 1L, "name", "Renamed");
        List.of(kept, archived).forEach(one -> one.settle(0, Optional::of));
    }

    private void correct() {
        for (int i = 0; i < 5; i++) {
            String user = "u" + random.nextInt(PLAYERS);
            if (i % 2 == 1) {
                both("DELETE", USER, "user", user, "season", "1");
            } else {
                Object[] fields = {"user", user, "from", lastReports.get(user), "reason", "a bot", "season", "1"};
                String answer = archived.call("POST", USER + "/revoke", fields);
                assertEquals(
                        BoardGroup.values(kept.call("POST", USER + "/revoke", fields), "score"),
                        BoardGroup.values(answer, "score"));
                if (answer.contains("rank\"")) {
                    assertEquals(
                            BoardGroup.values(kept.call("GET", USER, "user", user, "season", "1"), "rank"),
                            BoardGroup.values(answer, "rank"));
                }
            }
        }
    }

    private void compare() {
        List<String> users = IntStream.range(0, PLAYERS).mapToObj(i -> "u" + i).toList();
        for (String user : users) {
            both("GET", USER + "/around", "user", user, "n", "1", "season", "1");
        }
        both("GET", USER, "user", "u3", "season", "1");
        both("GET", USER + "/history", "user", "u3", "season", "1");
        both("GET", "/view", "user", "u4", "season", "1");
        both("POST", "/members", "users", users.subList(5, 25), "season", "1");
        both("GET", "/seasons");
        assertEquals(pages(kept, kept), pages(archived, archived));
        compareExports();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aCursorOutlastsTheMove(String partition) {
        play(partition, "shared", "desc");
        archived.settle();
        assertEquals(pages(kept, kept), pages(kept, archived));
        assertEquals(pages(kept, kept), pages(archived, kept));
    }

    private static String pages(BoardGroup first, BoardGroup others) {
        StringBuilder all = new StringBuilder();
        String page = first.call("GET", "", "limit", "7", "season", "1");
        while (!page.contains("\"next_cursor\":null")) {
            String cursor = BoardGroup.values(page, "next_cursor").get(0);
            all.append(page.replace(cursor, ""));
            page = others.call("GET", "", "limit", "7", "cursor", cursor);
        }
        return all + page;
    }

    private void compareExports() {
        for (int i = 0; i < PLAYERS; i += 3) {
            String route = "GET /v1/users/{user_id}/scores";
            assertEquals(
                    JsonText.of(kept.group().call(route, "user_id", "u" + i)),
                    JsonText.of(archived.group().call(route, "user_id", "u" + i)));
        }
    }

    private String both(String method, String path, Object... fields) {
        String expected = kept.call(method, path, fields);
        assertEquals(expected, archived.call(method, path, fields));
        return expected;
    }
}
