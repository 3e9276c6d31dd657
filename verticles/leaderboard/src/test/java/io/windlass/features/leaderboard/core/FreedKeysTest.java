package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.archive.Laps;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys that have expired or were emptied leave memory, and their old events keep their meaning. */
class FreedKeysTest {
    private final BoardGroup boards = BoardGroup.of(1);
    private final LiveRun<Leaderboards> live = boards.group().partitions().get(0);

    @Test
    void expiredKeysLeaveNoRowAndNoView() {
        for (int i = 0; i < 50; i++) {
            add("match" + i % 40);
            live.submit(new SetExpiry(0, "match" + i % 40, 1, true, 0));
            live.commitAll();
        }
        live.pass(1_000_000_000);
        live.commitAll();
        boards.settle();
        Leaderboards state = boards.states().get(0);
        assertEquals(Map.of("numbering", 2L), boards.rows());
        assertEquals(0, state.view().memoryBytes() + state.index.memoryBytes() + state.byName.memoryBytes());
        FeatureContract.checkReplay(BoardGroup.FEATURE, live, live.log().size() - 1);
    }

    @Test
    void aKeyThatWasEmptiedLongAgoIsFreedAndStillServedOverHttp() {
        addAndEmpty("early", 101);
        add("race");
        empty("race");
        addAndEmpty("match", 1_010);
        boards.age();
        assertEquals(1_101, boards.rows().get("leaderboards"));
        assertEquals(List.of("0"), BoardGroup.values(boards.call("GET", ""), "total"));
        boards.call("POST", "/scores", "user", "bob", "delta", 2L, "event_id", "e", "name", "Bob");
        assertEquals(List.of("Bob"), BoardGroup.values(boards.call("GET", ""), "name"));
        boards.call("DELETE", "");
        boards.settle();
        assertEquals("leaderboard-not-found {}", boards.call("POST", "/scores", "user", "bob", "delta", 2L));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, true"})
    void anEmptyLeaderboardThatHttpHasOpenedOrWrittenStays(boolean isOfFormat3, boolean hasReport) {
        if (isOfFormat3) {
            live.fallBack(true);
            boards.open();
            live.fallBack(false);
        }
        addAndEmpty("early", 101);
        add("race");
        Object[] report = {"user", "ann", "delta", 2L, "event_id", "e"};
        if (hasReport) {
            boards.call("POST", "/scores", report);
        }
        empty("race");
        Leaderboard before = live.decided().find(BoardKeys.name(0, "race")).orElseThrow();

        addAndEmpty("match", 1_010);

        assertEquals(Optional.of(before), live.decided().find(BoardKeys.name(0, "race")));
        boards.call("POST", "/scores", report);
        assertEquals(List.of(hasReport ? "0" : "1"), BoardGroup.values(boards.call("GET", ""), "total"));
    }

    @Test
    void aFreedNameHasNoEventIdsOfItsPast() {
        for (long score = 1; score <= 3; score++) {
            boards.open();
            assertEquals(
                    List.of("" + score),
                    BoardGroup.values(
                            boards.call("POST", "/scores", "user", "bob", "score", score, "event_id", "e"), "score"));
            boards.call("DELETE", "");
            boards.settle();
        }
    }

    @Test
    void numbersComeAgainAndOldEventsKeepTheirNotices() {
        add("lasting");
        List<String> told = new ArrayList<>();
        for (int lap = 1; lap <= 4; lap++) {
            String id = "race" + lap;
            boards.open("id", id);
            for (int season = 1; season <= lap; season++) {
                boards.call("POST", "/scores", "id", id, "user", "bob", "score", 1L);
                add(id);
                boards.call("POST", "/seasons/{season}/end", "id", id, "season", "" + season);
            }
            assertEquals(
                    2, live.decided().find(BoardKeys.name(0, id)).orElseThrow().number());
            boards.call("DELETE", "", "id", id);
            told.addAll(notices(told.size()));
            boards.settle();
            boards.age();
            Laps.skipToEnd(live.tables().committed(), lap % 2);
        }
        assertEquals(told, notices(0).subList(0, told.size()));
        assertTrue(told.toString().contains("race4:4"));
        assertEquals(List.of("ann"), BoardGroup.values(boards.call("GET", "", "id", "lasting"), "user"));
    }

    private List<String> notices(int from) {
        List<String> all = new ArrayList<>();
        for (LiveRun.Entry entry : live.log().subList(from, live.log().size())) {
            Question<Leaderboards> reader = (state, now) -> {
                all.add(live.event(entry).notices(state, entry.moment()).stream()
                        .map(Notice::score)
                        .toList()
                        .toString());
                return new Finding.Found<>(Answer.done());
            };
            live.ask(reader);
        }
        return all;
    }

    private void add(String key) {
        live.submit(new PutScores(0, 0, key, List.of(new PutScores.Entry(Player.of(0, key, "ann"), 1))));
    }

    private void empty(String key) {
        live.submit(new RemoveMembers(0, key, List.of(Player.of(0, key, "ann"))));
        live.commitAll();
    }

    private void addAndEmpty(String prefix, int keys) {
        for (int i = 0; i < keys; i++) {
            add(prefix + i);
            empty(prefix + i);
        }
        boards.settle();
    }
}
