package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions, watched keys and rights, in a group of two partitions. */
class RunBatchTest {
    private static final String HERE = Slots.idIn(0, 0, 2) + ":";
    private static final String THERE = Slots.idIn(0, 1, 2) + ":";
    private static final String ABORTED = "scores-changed-meanwhile {}";

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final CalledGroup<Leaderboards> group = CalledGroup.of(feature, 2);
    private final LiveRun<Leaderboards> live = group.partitions().get(0);
    private final List<WatchedKey> watches = new ArrayList<>();
    private final Map<Integer, Served> served = new TreeMap<>();
    private List<String> operated = List.of();
    private SharedTable.Source edge = new NoTables();
    private Function<Verb.Intent<Leaderboards>, Answer> leader = group::submit;

    @Seeds(20)
    void aDraftOverUncommittedRowsAnswersLikeCommittedOnes(long seed) {
        Random random = new Random(seed);
        LiveRun<Leaderboards> single = new LiveRun<>(feature);
        for (LiveRun<Leaderboards> run : List.of(live, single)) {
            run.submit(new BoardCommand.CreateLeaderboard(
                    new OpenLeaderboard(0, Leaderboard.Rules.USUAL, 0, "low", ""), true, "UTC"));
            run.commitAll();
        }
        for (int round = 0; round < 150; round++) {
            List<Line> lines = Stream.generate(() -> line(any(random)))
                    .limit(1 + random.nextInt(9))
                    .toList();
            List<Served> expected = lines.stream()
                    .map(line ->
                            new Served(Plans.run(count -> CommandParts.steps(0, line, count), List.of(single)), false))
                    .toList();

            RunBatch batch = new RunBatch(new RespBatch(0, List.of(""), List.of(), lines));
            live.ask((state, now) -> checkMoved(batch, state, now));
            Answer actual = live.submit(batch);

            assertEquals(
                    texts(RunBatch.unpack(RunBatch.pack(expected))), texts(RunBatch.unpack(actual)), lines::toString);
            live.seal();
            if (random.nextInt(3) == 0) {
                live.commitAll();
            }
        }
        live.commitAll();
        FeatureContract.checkReplay(feature, live, 9);
    }

    private static Finding<Leaderboards> checkMoved(RunBatch batch, Leaderboards state, Moment now) {
        long first = now.sequence() + 1;
        if (batch.decide(state, new Moment(now.partition(), first, now.timeNanos()))
                instanceof Outcome.Logged<Leaderboards> logged) {
            var later = (Outcome.Logged<Leaderboards>)
                    batch.decide(state, new Moment(now.partition(), first + 99, now.timeNanos()));
            assertEquals(
                    later.events(),
                    logged.events().stream()
                            .map(event -> event.moved(first, 99))
                            .toList());
        }
        return new Finding.Found<>(Plan.OK);
    }

    private static String any(Random random) {
        List<String> forms = List.of(
                "ZADD @ # u#",
                "ZADD @ # v#",
                "ZADD @ # w#",
                "ZINCRBY @ # u#",
                "ZREM @ u# v#",
                "ZPOPMIN @",
                "ZRANGE @ # 1# WITHSCORES",
                "ZREVRANGE @ # -1",
                "ZRANK @ u#",
                "ZCOUNT @ # (#",
                "ZREMRANGEBYRANK @ 1# 1#",
                "HSET h# f# # f# #",
                "HDEL h# f# f#",
                "HGETALL h#",
                "RENAME h# h#",
                "ZADD h# 1 a",
                "DEL h#",
                "EXPIRE h# 100#",
                "PERSIST h#",
                "KEYS h*",
                "DBSIZE");
        String form = forms.get(random.nextInt(forms.size())).replace("@", random.nextBoolean() ? "high" : "low");
        return Pattern.compile("#").matcher(form).replaceAll(any -> Integer.toString(random.nextInt(7)));
    }

    @ParameterizedTest
    @CsvSource({
        "ZADD @k 1 a, ZINCRBY @k 1 a",
        "ZADD @k 1 a 2 b, ZREM @k a",
        "ZADD @k 1 a, ZADD @k 2 b;ZREM @k b",
        "ZADD @k 1 a, EXPIRE @k 9;PERSIST @k",
        "DEL @k, HSET @k a 1;DEL @k",
        "HSET @k a 1, RENAME @k @l"
    })
    void aChangeOfAWatchedKeyAbortsEvenIfItWasUndone(String before, String changes) {
        exec(before);
        List<WatchedKey> watched = watch("k");
        Stream.of(changes.split(";")).forEach(this::exec);

        watches.addAll(watched);
        assertEquals(ABORTED, exec("ZADD @other 1 a"));
        watches.addAll(watch("k"));
        assertEquals("1", exec("ZADD @other 1 a"));
    }

    @Test
    void aChangeThatHasNotCommittedAbortsToo() {
        exec("ZADD @k 1 a");
        watches.addAll(watch("k"));
        live.submit(new RunBatch(new RespBatch(0, List.of(), List.of(), List.of(line("ZADD @k 2 a")))));

        assertEquals(ABORTED, exec("ZADD @k 3 a"));
    }

    @Test
    void anEmptiedKeyIsGoneWithItsExpiryAndType() {
        exec("ZADD @k 1 a", "EXPIRE @k 5", "ZREM @k a");

        assertEquals("-2 0 1 -1", exec("TTL @k", "PERSIST @k", "ZADD @k 7 b", "TTL @k"));
        assertEquals("1 1", exec("ZREM @k b", "HSET @k a 1"));
        assertEquals("wrong-type {}", JsonText.of(open("incr")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEL @k",
                "UNLINK @k ~k",
                "ZREM @k a",
                "ZPOPMIN @k",
                "ZREMRANGEBYSCORE @k 0 9",
                "EXPIRE @k 0",
                "RENAME @k @l",
                "RENAME @l @k",
                "ZUNIONSTORE @k 1 @l",
                "ZINTERSTORE @k 1 ~l"
            })
    void onlyAnOperatorRemovesScoresOfAnOwnedLeaderboardAndThatIsAudited(String removal) {
        open("incr");
        exec("ZADD @k 5 a", "ZADD @l 1 b");

        operated = List.of(HERE + "l");
        assertTrue(exec(removal).contains("forbidden"));
        assertEquals("5 1", exec("ZSCORE @k a", "ZSCORE @l b"));

        operated = List.of(HERE + "k");
        exec(removal);
        assertTrue(served.get(0).isAudited());
    }

    @Test
    void openingASortedSetOverHttpProtectsIt() {
        exec("ZADD @k 5 a");

        assertTrue(JsonText.of(open("incr")).startsWith("DONE"));
        assertTrue(exec("DEL @k").contains("forbidden"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "metadata", "subscore"})
    void aRenameThatWouldDropSomethingIsRefused(String field) {
        exec("ZADD @k 9 plain", "ZADD @l 1 old", "ZADD @bare 1 a");
        Object value = Map.of("name", "Ann", "metadata", Map.of("car", "red"), "subscore", 3L)
                .get(field);
        assertTrue(JsonText.of(group.call(
                        "POST /v1/leaderboards/{id}/scores", "id", HERE + "k", "user", "a", "delta", 1L, field, value))
                .startsWith("DONE"));

        assertEquals("invalid-field score", exec("RENAME @k @l", "DEL @k"));

        assertEquals("2 1 1 2", exec("ZCARD @k", "ZCARD @l", "RENAMENX @bare @new", "ZUNIONSTORE @l 1 @k"));
    }

    @Test
    void aBestScoreNeverGetsWorse() {
        open("best");

        assertEquals("1 0 5 6", exec("ZADD @k 5 a", "ZADD @k 1 a", "ZINCRBY @k -1 a", "ZINCRBY @k 1 a"));
    }

    @Test
    void aTransactionBeyondItsWorkChangesNothing() {
        exec("HSET @k a " + "x".repeat(32_000));
        List<String> lines = new ArrayList<>(List.of("ZADD @l 1 a"));
        lines.addAll(Collections.nCopies(2_000, "HGET @k a"));

        assertEquals(JsonText.of(RunBatch.TOO_LARGE), exec(lines.toArray(String[]::new)));
        assertEquals("0", exec("ZCARD @l"));
    }

    private Answer open(String operator) {
        return group.call("POST /v1/leaderboards", "id", HERE + "k", "operator", operator);
    }

    private List<WatchedKey> watch(String key) {
        List<WatchedKey> found = new ArrayList<>();
        group.run(feature.watch(new NoTables(), 0, List.of(HERE + key), found::add));
        return found;
    }

    private String exec(String... lines) {
        RespBatch batch = new RespBatch(
                0,
                operated,
                List.copyOf(watches),
                Stream.of(lines).map(RunBatchTest::line).toList());
        watches.clear();
        served.clear();
        Answer end =
                Plans.run(feature.serve(edge, batch, true, served).begin(2), group, intent -> leader.apply(intent));
        return served.isEmpty() ? JsonText.of(end) : texts(List.copyOf(served.values()));
    }

    private static String texts(List<Served> results) {
        return results.stream()
                .map(one -> JsonText.of(one.answer()).replaceAll("DONE .\"\\w+\":(-?\\d+)}", "$1"))
                .collect(Collectors.joining(" "));
    }

    /** A key that begins with {@code @} is in the first partition, and one with {@code ~} in the second. */
    private static Line line(String text) {
        List<String> words = List.of(text.replace("@", HERE).replace("~", THERE).split(" "));
        return new Line(words.get(0), words.subList(1, words.size()));
    }
}
