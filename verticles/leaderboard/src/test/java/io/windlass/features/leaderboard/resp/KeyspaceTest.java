package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.table.RowType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Hashes, expiries, scans and renaming, where a comparison with Redis cannot see. */
class KeyspaceTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Pattern QUOTED = Pattern.compile("\"([a-z]?[0-9]+)\"");

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final LiveRun<Leaderboards> live = new LiveRun<>(feature);

    @Test
    void expiredKeysGiveTheirMemoryBack() {
        send("HSET h " + words(5_000, i -> "f" + i + " v"));
        send("ZADD z " + words(2_000, i -> i + " u" + i));
        send("EXPIRE h 10");
        send("EXPIRE z 10");
        pass(9 * SECOND);
        assertEquals(count(1), send("TTL z"));
        assertEquals(count(2), send("DBSIZE"));
        // when
        for (int poll = 0; poll < 5; poll++) {
            pass(2 * SECOND);
        }
        // then
        assertEquals(count(0), send("DBSIZE"));
        for (RowType<?> table : feature.tables()) {
            if (table.name().matches("redis-.*|leaderboard-scores")) {
                assertEquals(0, live.tables().committed().rows(table).count(), table.name());
            }
        }
        FeatureContract.checkReplay(feature, live, 9);
    }

    @Test
    void aWriteBeforeTheSweepStartsAnExpiredKeyAfresh() {
        send("HSET h a 1 b 2");
        send("ZADD z 5 a 6 b");
        send("EXPIRE h 0");
        send("EXPIRE z 0");
        assertEquals(count(0), send("DBSIZE"));
        // when
        assertEquals(count(3), send("HINCRBY h a 3"));
        assertEquals("DONE {\"score\":3}", send("ZINCRBY z 3 a"));
        // then a sweep that was under way leaves them
        assertEquals(count(0), JsonText.of(live.submit(new KeyCommand.DeleteKey(0, "h", true))));
        assertEquals(count(0), JsonText.of(live.submit(new KeyCommand.DeleteKey(0, "z", true))));
        pass(SECOND);
        assertEquals(count(1), send("HLEN h"));
        assertEquals(count(1), send("ZCARD z"));
        assertEquals(count(-1), send("TTL z"));
    }

    @Test
    void aLeaderboardWithAScheduleCannotExpire() {
        live.submit(new OpenLeaderboard(0, Leaderboard.Rules.USUAL, 0, "z", "0 0 1 * *"));
        send("ZADD z 5 a");
        assertEquals("leaderboard-cannot-expire {}", send("EXPIRE z 1"));
    }

    @Test
    void aLeaderboardThatGetsASeasonLosesItsExpiry() {
        send("ZADD z 5 a");
        send("EXPIRE z 10");
        live.submit(new BoardCommand.EndSeason(0, "z", 0, 1));
        live.commitAll();
        send("ZADD z 6 a");
        assertEquals(count(-1), send("TTL z"));
    }

    @Test
    void anIntersectionReadsOnlyTheMembersOfItsSmallestSource() {
        send("ZADD all " + words(1_000, i -> i + " u" + i));
        send("ZADD friends 1 u7 1 stranger");
        assertEquals(count(1), send("ZINTERSTORE u 102" + " all".repeat(101) + " friends"));
        assertEquals("DONE {\"score\":708}", send("ZSCORE u u7"));
    }

    @Test
    void aScanMissesNoMemberWhileScoresChangeAndRowsMove() {
        send("ZADD other " + words(1_500, i -> i + " x" + i));
        send("ZADD z " + words(600, i -> i + " u" + i));
        Set<String> seen = scan(
                "ZSCAN z %s COUNT 70",
                step -> {
                    send("ZADD z " + words(600, i -> i * (step % 2 * 2 - 1) + " u" + i));
                    send("ZPOPMAX other 600");
                    pass(SECOND);
                });
        assertEquals(600, seen.stream().filter(one -> one.startsWith("u")).count());
        assertFalse(seen.stream().anyMatch(one -> one.startsWith("x")));
    }

    @Test
    void aScanMissesNoKeyOrFieldWhileOthersLeave() {
        for (int i = 0; i < 20; i++) {
            send("HSET h" + i + " " + words(20, field -> "f" + field + " v"));
            send("ZADD z" + i + " 1 a");
        }
        Set<String> keys = scan("SCAN %s COUNT 3", step -> send("DEL h" + step % 5));
        Set<String> fields = scan("HSCAN h9 %s COUNT 3", step -> send("HDEL h9 f" + step % 5));
        for (int i = 5; i < 20; i++) {
            assertTrue(keys.containsAll(List.of("h" + i, "z" + i)), keys::toString);
            assertTrue(fields.contains("f" + i), fields::toString);
        }
    }

    @Test
    void anotherTenantSeesNoKey() {
        send("HSET h a 1");
        send("ZADD z 1 a");
        assertEquals("DONE {\"keys\":[]}", JsonText.of(live.serve(read(1, "KEYS *"))));
        for (String line : List.of("HLEN h", "DBSIZE", "DEL h", "EXPIRE z 0", "ZUNIONSTORE u 1 z")) {
            assertEquals(count(0), JsonText.of(live.serve(read(1, line))), line);
        }
    }

    @Test
    void rightsAreCheckedForEveryKeyOfACommand() {
        assertEquals(List.of("a", "b"), command("RENAME").keys(List.of("a", "b")));
        RespCommand<Leaderboards> union = command("ZUNIONSTORE");
        assertEquals(List.of("d", "a"), union.keys(List.of("d", "1", "a", "WEIGHTS", "2")));
        assertEquals(List.of("d", "a", "b"), union.keys(List.of("d", "2.0", "a", "b")));
        assertEquals(List.of(), command("KEYS").keys(List.of("a*")));
    }

    @Test
    void limitsAreReachedAndThenRefuse() {
        String longest = "\u00ff".repeat(32_767);
        assertEquals(count(1), send("HSET h a " + longest));
        assertTrue(send("HGET h a").contains(longest));
        assertTrue(command("HSET").read(0, List.of("h", "a", longest + "x")) instanceof Read.Bad);
        assertTrue(send("HMGET h" + " a".repeat(513)).contains("use HSCAN"));
        send("ZADD z " + words(1_000, i -> i + " u" + i));
        assertEquals(count(1_000), send("ZUNIONSTORE u 300" + " z".repeat(300)));
        assertTrue(send("ZUNIONSTORE u 301" + " z".repeat(301)).contains("at most 300000"));
        assertTrue(send("ZUNIONSTORE u 1 z WEIGHTS 1e-10").contains("does not fit"));
        assertEquals("DONE {\"score\":900}", send("ZSCORE u u3"));
    }

    /** Returns the elements of a whole scan, and calls {@code between} after each page. */
    private Set<String> scan(String line, Consumer<Integer> between) {
        Set<String> seen = new HashSet<>();
        String cursor = "0";
        int step = 0;
        do {
            List<String> page = QUOTED.matcher(send(line.replace("%s", cursor)))
                    .results()
                    .map(one -> one.group(1))
                    .toList();
            cursor = page.get(0);
            seen.addAll(page);
            between.accept(step++);
        } while (!cursor.equals("0"));
        assertTrue(step > 3, "the scan has had too few pages");
        return seen;
    }

    private void pass(long nanos) {
        live.pass(nanos);
        live.commitAll();
    }

    private static String count(long count) {
        return "DONE {\"count\":" + count + "}";
    }

    private static String words(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(" "));
    }

    private String send(String line) {
        Answer answer = live.serve(read(0, line));
        live.commitAll();
        return answer instanceof Malformed refusal ? refusal.detail() : JsonText.of(answer);
    }

    private Verb.Demand<Leaderboards> read(int tenant, String line) {
        List<String> words = List.of(line.split(" "));
        var read = command(words.get(0)).read(tenant, words.subList(1, words.size()));
        return ((Read.Good<Verb.Demand<Leaderboards>>) read).value();
    }

    private RespCommand<Leaderboards> command(String name) {
        return feature.respCommands().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
