package io.windlass.features.leaderboard.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.keyrules.StagingCommand;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies that take many steps, while other clients write. */
class StagedSetsTest {
    private static final int SIZE = 5_100;

    private final BoardGroup boards = BoardGroup.of(1);
    private final Map<String, Map<String, Long>> model = new TreeMap<>();

    @Seeds(4)
    void aTransactionCombinesTheScoresThatItsSourcesHaveAtItsEnd(long seed) {
        Random random = new Random(seed);
        load("a", 0);
        load("b", SIZE / 2);
        boolean isUnion = random.nextBoolean();
        String aggregate = List.of("SUM", "MIN", "MAX").get(random.nextInt(3));
        String replies = boards.exec(
                command -> {
                    if (!(command instanceof StagingCommand.DiscardSet)) {
                        assertEquals("0", boards.exec("EXISTS week sum new"));
                        for (int i = 0; i < 20; i++) {
                            write(random);
                        }
                    }
                    return Optional.empty();
                },
                "ZADD a 7 u3000",
                "ZADD new 1 u3000 2 x",
                (isUnion ? "ZUNIONSTORE" : "ZINTERSTORE") + " sum 2 a b WEIGHTS 2 -1 AGGREGATE " + aggregate,
                "ZUNIONSTORE b 4 sum new b a",
                "RENAME b week",
                "DEL a sum new");

        model.get("a").put("u3000", 7L);
        Map<String, Long> week = new TreeMap<>();
        Map<String, BinaryOperator<Long>> joins = Map.of("SUM", Long::sum, "MIN", Long::min, "MAX", Long::max);
        model.get("a").forEach((user, score) -> week.put(user, 2 * score));
        model.get("b").forEach((user, score) -> week.merge(user, -score, joins.get(aggregate)));
        week.keySet().removeIf(user -> !isUnion && !model.values().stream().allMatch(set -> set.containsKey(user)));
        int combined = week.size();
        model.put("new", Map.of("u3000", 1L, "x", 2L));
        model.values().forEach(set -> set.forEach((user, score) -> week.merge(user, score, Long::sum)));
        assertEquals("; 2; " + combined + "; " + week.size() + "; OK; 3", replies.substring(1));
        boards.settle();
        Map<String, String> expected = new TreeMap<>();
        week.forEach((user, score) -> expected.put(user, score.toString()));
        assertEquals(
                String.join(" ", expected.values()), boards.exec("ZMSCORE week " + String.join(" ", week.keySet())));
        assertEquals(Map.of("week:1", expected), boards.mirror());
        FeatureContract.checkReplay(
                BoardGroup.FEATURE, boards.group().partitions().get(0), 100);
    }

    @Test
    void aLogOfFormat5CopiesWithItsOwnEvents() {
        load("a", 0);
        boards.group().partitions().get(0).fallBack(true);

        assertEquals(SIZE + "; 14", boards.exec("ZUNIONSTORE sum 2 a a", "ZSCORE sum u7"));
    }

    @Test
    void aSmallDestinationKeepsTheNamesOfItsPlayers() {
        boards.open("order", "desc");
        boards.call("POST", "/scores", "user", "ann", "score", 5L, "name", "Ann");

        assertEquals("1; 1; 7", boards.exec("ZADD today 2 ann", "ZUNIONSTORE race 2 race today", "ZSCORE race ann"));

        assertEquals(List.of("Ann"), BoardGroup.values(boards.call("GET", ""), "name"));
    }

    @Test
    void aDestinationKeepsItsSettingsAndItsPastSeasons() {
        load("a", 0);
        boards.open("order", "asc");
        boards.exec("ZADD race 1 past");
        boards.call("POST", "/seasons/{season}/end", "season", "1");
        boards.exec("ZADD race 1 old");
        assertEquals(SIZE + "; null", boards.exec("ZUNIONSTORE race 2 a a", "ZSCORE race old"));
        boards.settle();
        assertEquals(
                List.of("u0", "u1"), BoardGroup.values(boards.call("GET", "", "season", "2", "limit", "2"), "user"));
        assertEquals(List.of("past"), BoardGroup.values(boards.call("GET", "", "season", "1"), "user"));
        assertEquals(
                List.of("14"), BoardGroup.values(boards.call("GET", "/users/{user}/history", "user", "u7"), "score"));
        assertEquals(2L * SIZE, boards.rows().get("scores"));
    }

    @Test
    void onlyAnOperatorReplacesTheScoresOfAnOwnedLeaderboard() {
        load("a", 0);
        boards.group().call("POST /v1/leaderboards", "id", "a");
        assertTrue(boards.exec("ZUNIONSTORE a 2 a a").contains("forbidden"));
    }

    @Test
    void aSourceThatIsReplacedMeanwhileIsReadAgain() {
        load("a", 0);
        assertEquals(
                SIZE + "; 4",
                boards.exec(
                        command -> {
                            if (command instanceof StagingCommand.FillSet
                                    && boards.exec("ZSCORE a u1").equals("1")) {
                                boards.exec("ZUNIONSTORE a 2 a a");
                            }
                            return Optional.empty();
                        },
                        "ZUNIONSTORE week 2 a a",
                        "ZSCORE week u1"));
    }

    @Test
    void aLargeRenameMovesTheExpiryAndDropsNoName() {
        load("a", 0);
        load("a", SIZE);
        assertEquals("1; OK; 100; 0", boards.exec("EXPIRE a 100", "RENAME a race", "TTL race", "EXISTS a"));
        boards.call("POST", "/scores", "user", "u9", "delta", 0L, "name", "Ann");
        assertEquals("invalid-field score", boards.exec("RENAME race a", "DEL race"));
        assertEquals("0; 1", boards.exec("EXISTS a", "EXISTS race"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyThatFailsHalfwayChangesNothingAndFreesItsRows(boolean isClientGone) {
        load("a", 0);
        Map<String, Long> before = boards.rows();
        Answer full = new Unavailable(Unavailable.Reason.STORAGE_FULL, "the memory is full");
        assertEquals(
                JsonText.of(full),
                boards.exec(
                        command -> Optional.of(full)
                                .filter(any ->
                                        boards.rows().get("scores") > SIZE && (isClientGone || !command.isFreeing())),
                        "ZADD a 1 x",
                        "ZUNIONSTORE week 2 a a"));
        boards.settle(isClientGone ? Long.MAX_VALUE : 0, Optional::of);
        before.put("numbering", 1L);
        assertEquals(before, boards.rows());
        assertEquals(Set.of("a:1"), boards.mirror().keySet());
    }

    private void load(String key, int first) {
        StringBuilder line = new StringBuilder("ZADD " + key);
        for (long i = first; i < first + SIZE; i++) {
            line.append(' ').append(i).append(" u").append(i);
            model.computeIfAbsent(key, any -> new TreeMap<>()).put("u" + i, i);
        }
        boards.exec(line.toString());
    }

    private void write(Random random) {
        String key = random.nextBoolean() ? "a" : "b";
        String user = "u" + random.nextInt(2 * SIZE);
        if (random.nextInt(4) == 0) {
            boards.exec("ZREM " + key + " " + user);
            model.get(key).remove(user);
        } else {
            long delta = (long) random.nextInt(2 * SIZE) - SIZE;
            boards.group().call("POST /v1/leaderboards/{id}/scores", "id", key, "user", user, "delta", delta);
            model.get(key).merge(user, delta, Long::sum);
        }
    }
}
