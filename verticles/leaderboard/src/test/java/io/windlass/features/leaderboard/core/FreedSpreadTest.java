package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.SplitRuns;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted spread leaderboards leave memory, and a partition that has missed their changes catches up. */
class FreedSpreadTest {
    private final BoardGroup boards = BoardGroup.of(2);
    private final LiveRun<Leaderboards> lowest = boards.group().partitions().get(0);
    private final LiveRun<Leaderboards> other = boards.group().partitions().get(1);

    /** Its requests do not reach the other partition. */
    private final BoardGroup alone = new BoardGroup(
            new CalledGroup<>(BoardGroup.FEATURE, List.of(lowest)),
            boards.copies(),
            boards.states().subList(0, 1));

    @ParameterizedTest
    @ValueSource(strings = {"hash", "range"})
    void onlyCountsStayAndTheIdServesAgainAfterASplit(String partition) {
        List<Long> ranges = partition.equals("range") ? List.of(3L) : List.of();
        for (int round = 0; round < 3; round++) {
            boards.open("partition", partition, "ranges", ranges);
            play(boards);
            boards.call("POST", "/seasons/{season}/end", "season", "1");
            boards.call("POST", "/scores", "user", "late", "score", 1L, "name", "Late");
            boards.call("DELETE", "");
            boards.settle();
        }

        Map<String, Long> rows = boards.rows();
        rows.keySet().removeIf(table -> table.startsWith("channel"));
        assertEquals(Map.of("numbering", 4L, "spread-gaps", 6L), rows);
        int flags =
                boards.states().get(1).freed.flagsOf(BoardKeys.name(0, "race")).orElseThrow();
        assertEquals(Leaderboard.WAS_SPREAD, flags & Leaderboard.WAS_SPREAD);
        BoardGroup children = boards.split();
        children.open("partition", "hash");
        play(children);
    }

    @Test
    void aMissedDeletionIsAnnouncedAndLateCopiesAreDropped() {
        boards.open("partition", "range", "ranges", List.of(3L));
        for (long i = 0; i < 6; i++) {
            boards.group().call("POST /v1/leaderboards/{id}/scores", "id", "race", "user", "old" + i, "score", i);
        }
        alone.group().call("DELETE /v1/leaderboards/{id}", "id", "race");
        alone.settle();

        missed().forEach(other::submit);
        other.commitAll();

        LiveRun.Entry skip = other.log().get(other.log().size() - 1);
        boards.settle();
        assertEquals(null, boards.rows().get("leaderboards"));
        assertEquals(
                "race/",
                other.event(skip)
                        .notices(boards.states().get(1), skip.moment())
                        .get(0)
                        .key());
        boards.open("partition", "range", "ranges", List.of(3L));
        play(boards);
    }

    @Test
    void alignmentsThatAreLateRepeatedOrCutShortEndWithTheSameLeaderboards() {
        Random random = new Random(1);
        List<List<Command<Leaderboards>>> sent = new ArrayList<>();
        for (int step = 1; step <= 1_500; step++) {
            String id = "race" + random.nextInt(4);
            switch (random.nextInt(6)) {
                case 0 -> alone.open("id", id, "partition", "hash", "order", random.nextBoolean() ? "asc" : "desc");
                case 1 -> alone.call("PUT", "/settings", "id", id, "operator", random.nextBoolean() ? "set" : "best");
                case 2 -> alone.call("DELETE", "", "id", id);
                case 3 -> boards.settle();
                case 4 -> sent.add(missed());
                default ->
                    sent.stream()
                            .flatMap(List::stream)
                            .filter(any -> random.nextInt(4) == 0)
                            .forEach(other::submit);
            }
            if (step % 50 == 0) {
                missed().forEach(other::submit);
                other.commitAll();
                assertEquals(lowest.shared(), other.shared());
                assertEquals(settings(0), settings(1));
                sent.clear();
            }
        }
        assertTrue(other.log().stream().anyMatch(entry -> other.event(entry) instanceof BoardEvent.ChangesSkipped));
        assertEquals(other.tables().digest(), SplitRuns.replayed(other, 2).digest());
    }

    private List<String> settings(int partition) {
        Leaderboards state = boards.states().get(partition);
        return state.index
                .from(1)
                .filter(row -> !row.isDeleted())
                .map(row -> state.idOf(row) + row.rules() + state.lifecycle().opening(row))
                .toList();
    }

    private List<Command<Leaderboards>> missed() {
        return BoardGroup.FEATURE.sharedChanges(
                boards.states().get(0), other.shared().number());
    }

    private static void play(BoardGroup group) {
        for (long i = 0; i < 6; i++) {
            group.call("POST", "/scores", "user", "u" + i, "score", i, "name", "N", "event_id", "e");
        }
        assertEquals(List.of("u5", "u4", "u3", "u2", "u1", "u0"), BoardGroup.values(group.call("GET", ""), "user"));
    }
}
