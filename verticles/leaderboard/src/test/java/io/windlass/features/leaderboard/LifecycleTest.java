package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.kernel.table.RowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaderboards in three partitions are listed, changed and deleted, and their seasons end. */
class LifecycleTest {
    private static final String BOARD = "/v1/leaderboards/{id}";
    private static final String TOP = "GET " + BOARD;
    private static final String SETTINGS = BOARD + "/settings";
    private static final String END = "POST " + BOARD + "/seasons/{season}/end";

    private final LeaderboardFeature feature = new LeaderboardFeature(SortedSets.NONE, 0);
    private final CalledGroup<Leaderboards> group = CalledGroup.of(feature, 3);
    private final Copies copies = new Copies(group);
    private final List<String> webhooks = new ArrayList<>();

    @AfterEach
    void snapshotsAndLogsLeadToTheSameRows() {
        group.partitions()
                .forEach(one ->
                        FeatureContract.checkReplay(feature, one, one.log().size() / 2));
    }

    @Test
    void theListHasSizesAndResetsPageByPage() {
        open("partition", "hash", "reset", "0 0 * * *", "time_zone", "Asia/Tokyo");
        IntStream.range(0, 9).forEach(i -> report("u" + i, i));
        for (String id : List.of("z", "a", "gone")) {
            group.call("POST /v1/leaderboards", "id", id);
        }
        group.call("DELETE " + BOARD, "id", "gone");

        String first = JsonText.of(group.call("GET /v1/leaderboards", "limit", "2"));
        assertEquals(List.of("a", "race"), values(first, "id"));
        has(first, "'total':9,'next_reset_at':'2027-01-15T15:00:00");
        has(first, "'next_cursor':'race'");
        String last = JsonText.of(group.call("GET /v1/leaderboards", "cursor", "race"));
        assertEquals(List.of("z"), values(last, "id"));
        has(last, "'next_cursor':null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aChangeKeepsWhatItOmitsAndObeysIfMatch(String partition) {
        open("partition", partition, "reset", "0 0 * * *", "time_zone", "Asia/Tokyo");
        String tag = Preconditions.tag(((Answer.Accepted) group.call("GET " + SETTINGS, "id", "race")).document());

        String changed = call("PUT " + SETTINGS, "operator", "best", "if_match", tag);
        has(changed, "'reset':'0 0 * * *'");
        has(changed, "'time_zone':'Asia/Tokyo'");
        has(call("PUT " + SETTINGS, "operator", "set", "if_match", tag), "precondition-failed");
        for (int i = 0; i < 9; i++) {
            report("u" + i, 5);
            has(report("u" + i, 1), "'score':5");
        }

        has(call("PUT " + SETTINGS, "reset", FieldType.NULL), "'reset':null");
        passADay();
        has(call(TOP), "'season':1,'total':9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aDeletedLeaderboardLeavesNoRowsAndNothingToItsSuccessor(String partition) {
        open("partition", partition);
        IntStream.range(0, 30).forEach(i -> report("u" + i, i, "name", "Old", "event_id", "e"));
        call(END, "season", "1");
        report("u1", 7, "metadata", Map.of("car", "red"));

        call("DELETE " + BOARD);
        has(report("u1", 1, "event_id", "e"), "leaderboard-not-found");
        open("partition", partition.equals("hash") ? "single" : "hash");
        has(report("u1", 99, "event_id", "e"), "'score':99");

        has(call(TOP), "'season':1,'total':1");
        has(call(TOP), "[{'rank':1,'user':'u1','score':99,'subscore':0}]");
        settle();
        assertEquals(1, rows("scores"));
        for (String table :
                List.of("player-names", "score-metadata", "remains", "tallies", "closed-seasons", "webhooks")) {
            assertEquals(0, rows(table), table);
        }
        assertEquals(1, webhooks.size());
        has(webhooks.get(0), "'total':30,'winners':[{'rank':1,'user':'u29'");
        has(webhooks.get(0), "'score':29,'subscore':0,'name':'Old'}");
    }

    @ParameterizedTest
    @CsvSource({"first, 1 2 3 4", "shared, 1 2 2 4", "dense, 1 2 2 3"})
    void theLowestScoreWins(String tie, String ranks) {
        open("order", "asc", "operator", "best", "tie", tie);
        report("d", Long.MAX_VALUE);
        report("b", 5);
        report("c", 9);
        report("c", 5);
        report("a", 7);
        report("a", Long.MIN_VALUE);
        has(report("b", 6), "'score':5");

        assertEquals(List.of("a", "b", "c", "d"), values(call(TOP), "user"));
        assertEquals(List.of(ranks.split(" ")), values(call(TOP), "rank"));

        String position = values(report("c", 5, "subscore", -1L), "position").get(0);
        assertEquals(List.of("a", "c", "b", "d"), values(call(TOP), "user"));
        call("POST " + BOARD + "/users/{user}/revoke", "user", "c", "from", position, "reason", "a bot");
        assertEquals(List.of("a", "b", "c", "d"), values(call(TOP), "user"));
    }

    @Test
    void theRedisPortSeesTheHighestScoreFirstWhereTheLowestWins() {
        open("order", "asc");
        IntStream.range(0, 5).forEach(i -> report("u" + i, i));

        Id128 name = BoardKeys.name(0, "race");
        LiveRun<Leaderboards> home =
                group.partitions().get(Route.of(0, "race").partition(3).orElseThrow());
        Leaderboards state = feature.state(home.tables().committed());
        Members members = new Members(state, state.find(name));
        assertEquals(
                List.of("u3", "u2"),
                members.read(1, 2).stream().map(LeaderboardView.Entry::user).toList());
        assertEquals(OptionalInt.of(1), members.place(BoardKeys.member(name, "u3")));
        assertEquals(List.of(1, 2), List.of(members.above(3), members.from(3)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void textsStayUntilTheyAreClearedOrThePlayerIsRemoved(String partition) {
        open("partition", partition, "operator", "best");
        report("u1", 5, "name", "<Ann>", "metadata", Map.of("car", "red"));
        has(call("GET /v1/leaderboards/{id}/users/{user}", "user", "u1"), "'metadata':{'car':'red'}");
        report("u1", 6);
        has(call(TOP), "'name':'<Ann>'}");
        report("u1", 6, "metadata", Map.of("car", "red"));
        report("u1", 1, "name", "Ann", "metadata", Map.of("car", "slow"));
        has(call(TOP), "'score':6,'subscore':0,'name':'Ann','metadata':{'car':'red'}}");
        report("u1", 6, "metadata", FieldType.NULL);
        has(call(TOP), "'name':'Ann'}");
        String large = "\u00e9".repeat(300);
        has(report("u1", 9, "metadata", Map.of("a", large, "b", large)), "invalid-field");

        call(END, "season", "1");
        report("u1", 2, "metadata", Map.of("car", "blue"));
        has(call(TOP), "'name':'Ann','metadata':{'car':'blue'}}");
        call("DELETE " + BOARD + "/users/{user}", "user", "u1");
        has(call("DELETE " + BOARD + "/users/{user}", "user", "u1"), "user-not-ranked");
        report("u1", 3);
        has(call(TOP), "'score':3,'subscore':0}");
        call("DELETE " + BOARD + "/users/{user}", "user", "u1", "season", "1");
        has(call(TOP, "season", "1"), "'total':0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void eachEndOfASeasonIsAnnouncedOnce(String partition) {
        open("partition", partition, "order", "asc", "reset", "0 0 * * *");
        IntStream.range(0, 30).forEach(i -> report("u" + i, i));

        assertEquals(call(END, "season", "1"), call(END, "season", "1"));
        has(call(END, "season", "3"), "season-not-found");
        has(call(TOP), "'season':2,'total':0");
        settle();
        assertEquals(1, webhooks.size());
        assertEquals(IntStream.range(0, 10).mapToObj(i -> "u" + i).toList(), values(webhooks.get(0), "user"));

        passADay();
        assertEquals(List.of("1", "2"), values(webhooks.toString(), "season"));
        has(webhooks.get(1), "'total':0,'winners':[]");
        assertEquals(0, rows("tallies") + rows("webhooks"));
    }

    @Test
    void aStepThatAnEarlierReleaseIgnoredCanBeCreatedAgainAndSet() {
        String reset = "0 0/6 * * *";
        group.submit(new Verb.Intent<>(
                Route.of(0, "race"), new OpenLeaderboard(0, Leaderboard.Rules.USUAL, 0, "race", reset)));

        has(JsonText.of(group.call("POST /v1/leaderboards", "id", "race", "reset", reset)), reset);
        has(JsonText.of(group.call("PUT " + SETTINGS, "id", "race", "reset", reset)), "0 0-23/6 * * *");
    }

    @Test
    void theWinnersAndTheRowsOfALeaderboardInRedisAreFoundWithoutRedis() {
        Leaderboard.Rules rules = new Leaderboard.Rules(Operator.SET, Tie.SHARED, RankedBy.ENGINE);
        group.submit(new Verb.Intent<>(Route.of(0, "race"), new OpenLeaderboard(0, rules, 0, "race", "")));
        IntStream.range(0, 30).forEach(i -> report("u" + i, i * 7 % 30));
        has(report("u1", 1, "name", "Ann"), "invalid-field name");

        call(END, "season", "1");
        call("DELETE " + BOARD);
        settle();

        assertEquals(
                IntStream.range(0, 10).mapToObj(i -> "" + (29 - i)).toList(), values(webhooks.toString(), "score"));
        assertEquals(0, rows("scores") + rows("remains"));
    }

    @ParameterizedTest
    @CsvSource({"single, 30, false", "hash, 30, false", "range, 30, false", "hash, 600, true"})
    void allWhoTieWithTheTenthWin(String partition, int ties, boolean isTruncated) {
        open("partition", partition, "tie", "shared");
        report("best", 30);
        report("last", 1);
        IntStream.range(0, ties).forEach(i -> report("u" + i, 9));
        call(END, "season", "1");
        settle();
        has(webhooks.get(0), "'truncated':" + isTruncated);
        int winners = values(webhooks.get(0), "user").size();
        assertTrue(isTruncated ? winners > 100 && webhooks.get(0).length() < 16_000 : winners == ties + 1);
    }

    @Test
    void aSeasonThatHasEndedKeepsItsTieRuleAndAnnouncesCorrections() {
        open("tie", "shared");
        report("a", 5);
        String position = values(report("b", 5), "position").get(0);
        call(END, "season", "1");
        call("PUT " + SETTINGS, "tie", "dense");
        call("PUT " + SETTINGS, "tie", "first");
        assertEquals(List.of("1", "1"), values(call(TOP, "season", "1"), "rank"));
        settle();
        webhooks.clear();

        call("POST " + BOARD + "/users/{user}/revoke", "user", "b", "from", position, "reason", "a bot", "season", "1");
        call("DELETE " + BOARD + "/users/{user}", "user", "a", "season", "1");
        settle();
        assertEquals(List.of("1", "1"), values(webhooks.toString(), "season"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aNameThatOutlivesItsRevokedScoreIsExportedAndErased(String partition) {
        open("partition", partition);
        String position = values(report("u1", 5, "name", "Ann"), "position").get(0);
        call("POST " + BOARD + "/users/{user}/revoke", "user", "u1", "from", position, "reason", "a bot");

        has(JsonText.of(group.call("GET /v1/users/{user_id}/scores", "user_id", "u1")), "'name':'Ann'");
        group.call("DELETE /v1/users/{user_id}/scores", "user_id", "u1");

        copies.carry();
        assertEquals(0, rows("player-names"));
    }

    @Test
    void theTopTenOfRangesReadOnePartitionAndShowTheNewestName() {
        open("partition", "range");
        IntStream.range(0, 30).forEach(i -> report("u" + i, i));
        call(END, "season", "1");
        report("u29", 1, "name", "Ann");
        assertEquals(List.of("2", "1"), values(call("GET " + BOARD + "/seasons"), "season"));

        LiveRun<Leaderboards> empty = new LiveRun<>(feature);
        var alone = new CalledGroup<>(feature, List.of(group.partitions().get(0), empty, empty));
        has(
                JsonText.of(alone.call(TOP, "id", "race", "limit", "10", "season", "1")),
                "'total':30,'entries':[{'rank':1,'user':'u29','score':29,'subscore':0,'name':'Ann'}");
    }

    private void passADay() {
        group.partitions().forEach(one -> one.pass(Duration.ofDays(1).toNanos()));
        settle();
    }

    /** Does what leaders do by themselves, each errand twice, and lets every webhook succeed. */
    private void settle() {
        for (int round = 0; round < 12; round++) {
            for (LiveRun<Leaderboards> one : group.partitions()) {
                Leaderboards state = feature.state(one.tables().committed());
                for (Errand<Leaderboards> errand : feature.errands(state)) {
                    group.submit(new Verb.Intent<>(errand.to(), errand.command()));
                    if (group.submit(new Verb.Intent<>(errand.to(), errand.command())) instanceof Answer.Accepted) {
                        group.submit(new Verb.Intent<>(errand.from(), errand.then()));
                    }
                }
                for (Effect<Leaderboards> effect : feature.effects(state, Deadlines.at(Long.MAX_VALUE))) {
                    webhooks.add(JsonText.of(Answer.done(((Announcement) effect.call()).data())));
                    one.submit(effect.then().apply(CallResult.of(200, JsonMembers.NONE)));
                }
                feature.due(state, Deadlines.at(0)).forEach(one::submit);
                one.commitAll();
            }
        }
    }

    private long rows(String table) {
        RowType<?> type = feature.tables().stream()
                .filter(one -> one.name().equals("leaderboard-" + table))
                .findFirst()
                .orElseThrow();
        return group.partitions().stream()
                .mapToLong(one -> one.tables().committed().rows(type).count())
                .sum();
    }

    private void open(Object... settings) {
        List<Object> all = new ArrayList<>(List.of(settings));
        if (all.contains("range")) {
            all.addAll(List.of("ranges", List.of(6L, 20L)));
        }
        has(call("POST /v1/leaderboards", all.toArray()), "CREATED");
    }

    private String report(String user, long score, Object... more) {
        return call(
                "POST " + BOARD + "/scores",
                Stream.concat(Stream.of("user", user, "score", score), Stream.of(more))
                        .toArray());
    }

    private String call(String words, Object... fields) {
        copies.carry();
        return JsonText.of(group.call(
                words, Stream.concat(Stream.of("id", "race"), Stream.of(fields)).toArray()));
    }

    private static List<String> values(String answer, String member) {
        return Pattern.compile("\"" + member + "\":\"?([\\w:]+)")
                .matcher(answer)
                .results()
                .map(one -> one.group(1))
                .toList();
    }

    private static void has(String answer, String text) {
        assertTrue(answer.contains(text.replace('\'', '"')), () -> answer + " lacks " + text);
    }
}
