package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.field.FieldType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateScoresTest {
    private static final long MINUTE = 60_000_000_000L;

    private BoardGroup boards = BoardGroup.of(2);

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash", "range"})
    void aLateScoreCountsForItsSeasonUntilTheGraceIsOver(String partition) {
        open(partition);
        report("ann", 5, 1);
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        boards.settle();
        boards = boards.split();
        report("ann", 1, 2);
        report("ann", 2, 1);
        for (int retry = 0; retry < 2; retry++) {
            boards.call(
                    "POST",
                    "/scores",
                    "user",
                    "bob",
                    "delta",
                    900L,
                    "season",
                    1L,
                    "event_id",
                    "e",
                    "metadata",
                    Map.of("car", "red"));
        }
        boards.settle();
        assertEquals(List.of("900", "7"), ranks(1, "score"));
        assertEquals(List.of("red"), ranks(1, "car"));
        assertEquals(List.of("1"), ranks(2, "score"));
        assertEquals(0, boards.announcements());
        assertTrue(report("ann", 1, 3).startsWith("season-not-found"));

        endGrace(0, 1, 2, 3);
        assertEquals(1, boards.announcements());
        assertTrue(report("ann", 1, 1).startsWith("season-closed"));
        boards.settle();
        assertEquals(List.of("900", "7"), ranks(1, "score"));
    }

    @Test
    void theWinnersWaitForTheGraceOfEveryPartition() {
        open("hash");
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        int home = Route.of(0, "race").partition(2).orElseThrow();
        endGrace(home);
        String late = Slots.idIn(0, 1 - home, 2);
        report(late, 5, 1);
        endGrace(1 - home);

        LiveRun<Leaderboards> first = boards.group().partitions().get(home);
        assertEquals(
                List.of(late),
                first.log().stream()
                        .map(first::event)
                        .flatMap(event -> event instanceof WinnersCommand.TallyPassed passed
                                ? passed.cause().podium().winners().stream()
                                : Stream.empty())
                        .map(Podium.Winner::user)
                        .toList());
        assertEquals(1, boards.announcements());
    }

    @Test
    void aLateScoreCanBeRevokedAndOnlyFinalRanksAreCorrected() {
        open("single");
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        boards.call("POST", "/scores", "user", "ann", "delta", 5L, "season", 1L, "name", "Ann");
        String second = report("ann", 10, 1);
        revoke(report("ann", 100, 1));
        endGrace(0, 1);
        assertEquals(1, boards.announcements());
        revoke(second);
        boards.settle();
        assertEquals(2, boards.announcements());
        assertEquals(Map.of("race:1", Map.of("ann", "5")), boards.mirror());
    }

    @Test
    void aChangedGraceHoldsForTheSeasonsThatEndLater() {
        boards.open("partition", "hash");
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        boards.call("PUT", "/settings", "grace_seconds", 600L);
        assertTrue(boards.call("PUT", "/settings", "operator", "incr").contains("\"grace_seconds\":600"));
        boards.call("POST", "/seasons/{season}/end", "season", "2");
        assertFalse(
                boards.call("PUT", "/settings", "grace_seconds", FieldType.NULL).contains("grace"));
        boards.call("POST", "/seasons/{season}/end", "season", "3");
        for (int partition = 0; partition < 2; partition++) {
            String user = Slots.idIn(0, partition, 2);
            assertTrue(report(user, 1, 1).startsWith("season-closed"));
            assertTrue(report(user, 1, 2).startsWith("DONE"));
            assertTrue(report(user, 1, 3).startsWith("season-closed"));
        }
    }

    private void open(String partition) {
        boards.open(
                "partition",
                partition,
                "grace_seconds",
                600L,
                "ranges",
                partition.equals("range") ? List.of(100L) : List.of());
    }

    private String report(String user, long delta, long season) {
        return boards.call("POST", "/scores", "user", user, "delta", delta, "season", season);
    }

    private void revoke(String report) {
        boards.call(
                "POST",
                "/users/{user}/revoke",
                "user",
                "ann",
                "season",
                "1",
                "reason",
                "bot",
                "from",
                BoardGroup.values(report, "position").get(0));
    }

    private List<String> ranks(int season, String member) {
        return BoardGroup.values(boards.call("GET", "", "season", Integer.toString(season)), member);
    }

    private void endGrace(int... partitions) {
        for (int index : partitions) {
            LiveRun<Leaderboards> one = boards.group().partitions().get(index);
            one.pass(10 * MINUTE);
            one.commitAll();
        }
        boards.settle(0, Optional::of);
    }
}
