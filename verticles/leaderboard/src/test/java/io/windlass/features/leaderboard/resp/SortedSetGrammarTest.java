package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers and errors as libraries of Redis write and expect them. */
class SortedSetGrammarTest {
    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final LiveRun<Leaderboards> live = new LiveRun<>(feature);

    @ParameterizedTest
    @CsvSource({"120.0, 120", "1e+17, 100000000000000000", "+5, 5", "-9223372036854775808, -9223372036854775808"})
    void aScoreMayBeWrittenInAnyWay(String written, long score) {
        send("ZADD b " + written + " u1");
        assertEquals("DONE {\"score\":" + score + "}", send("ZSCORE b u1"));
    }

    @ParameterizedTest
    @CsvSource({
        "-inf, +inf, 4",
        "-Infinity, Infinity, 4",
        "(-inf, (+inf, 4",
        "1.5, 3, 2",
        "(1.5, 2.5, 1",
        "-0.5, 0.5, 1",
        "-1e300, 1e300, 4",
        "1e300, inf, 0",
        "0e-999999999, 1e-999999999, 1",
        "(0, (3, 2"
    })
    void theEndsOfARangeMayBeAnyNumbers(String min, String max, int count) {
        send("ZADD b 0 u0 1 u1 2 u2 3 u3");
        assertEquals("DONE {\"count\":" + count + "}", send("ZCOUNT b " + min + " " + max));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ZADD b 1 | wrong number of arguments for 'zadd' command",
                "ZADD b 1 a 2 | syntax error",
                "ZADD b x a | value is not a valid float",
                "ZADD b nan a | value is not a valid float",
                "ZADD b inf a | score inf does not fit into 64 bits with at most 9 decimals",
                "ZADD b NX XX 1 a | XX and NX options at the same time are not compatible",
                "ZADD b INCR 1 a 2 b | INCR option supports a single increment-element pair",
                "ZINCRBY b 1 a b | wrong number of arguments for 'zincrby' command",
                "ZCARD | wrong number of arguments for 'zcard' command",
                "DBSIZE b | wrong number of arguments for 'dbsize' command",
                "ZPOPMIN b x | value is out of range, must be positive",
                "ZPOPMAX b 1 2 | syntax error",
                "ZREMRANGEBYRANK b x 1 | value is not an integer or out of range",
                "ZREMRANGEBYSCORE b x 1 | min or max is not a float",
                "DEL | wrong number of arguments for 'del' command",
                "ZCOUNT b x 1 | min or max is not a float",
                "ZRANGE b 0 x | value is not an integer or out of range",
                "ZRANGE b 0 1 SIDEWAYS | syntax error"
            })
    void errorsHaveTheWordsOfRedis(String line, String error) {
        assertEquals(error, send(line));
    }

    @Test
    void aLimitNeedsScores() {
        assertEquals(
                "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX",
                send("ZRANGE b 0 -1 LIMIT 0 1"));
    }

    @Test
    void longCommandsHaveParts() {
        // given
        List<String> pairs = Collections.nCopies(2_500, List.of("1", "u")).stream()
                .flatMap(List::stream)
                .toList();
        List<String> arguments = new ArrayList<>(List.of("b", "GT", "ch"));
        arguments.addAll(pairs);
        // when
        List<List<String>> parts = command("ZADD").parts(arguments);
        // then each has the key and the options
        assertEquals(
                List.of(2_003, 2_003, 1_003), parts.stream().map(List::size).toList());
        parts.forEach(part -> assertEquals(List.of("b", "GT", "ch", "1"), part.subList(0, 4)));
        assertEquals(List.of(List.of("a"), List.of("b")), command("EXISTS").parts(List.of("a", "b")));
    }

    private RespCommand<Leaderboards> command(String name) {
        return feature.respCommands().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String send(String line) {
        List<String> words = List.of(line.split(" "));
        RespCommand<Leaderboards> command = command(words.get(0));
        Read<Verb.Demand<Leaderboards>> read = command.read(0, words.subList(1, words.size()));
        if (read instanceof Read.Bad<Verb.Demand<Leaderboards>> bad) {
            Malformed why = bad.why();
            return why.detail();
        }
        Verb.Demand<Leaderboards> demand = ((Read.Good<Verb.Demand<Leaderboards>>) read).value();
        String answer = JsonText.of(live.serve(demand));
        live.commitAll();
        return answer;
    }
}
