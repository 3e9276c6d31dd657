package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.rule.Deadlines;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions between the partitions of keys that a release has spread. */
class KeyLeaseTest {
    private static final int PARTITIONS = 4;

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final CalledGroup<Leaderboards> group =
            CalledGroup.of(feature, PARTITIONS).withSpreadPlans();
    private final SharedTable.Source edge = new SharedTable.Source() {
        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            return type.cast(group.partitions().get(0).shared());
        }
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RENAME game u1",
                "DEL u1;RENAMENX game u1;ZINCRBY game 7 a",
                "ZINCRBY game 1 a;ZUNIONSTORE u1 2 u1 game;ZUNIONSTORE u1 2 u1 game;DEL x game y"
            })
    void aTransactionThatStallsOrLosesAnAnswerAtAnyStepHappensOnceOrNotAtAll(String lines) {
        var states = group.partitions().stream()
                .map(one -> feature.state(one.tables().committed()))
                .toList();
        Supplier<String> scores = () -> exec("ZSCORE game a;ZSCORE u1 a");
        Supplier<List<Plan<Leaderboards>>> overdue = () -> states.stream()
                .flatMap(state -> feature.plans(state, Deadlines.at(Long.MAX_VALUE)).stream())
                .toList();
        exec("ZADD game 1 a;ZADD u1 10 a");
        String before = scores.get();
        exec(lines);
        Set<String> allowed = Set.of(before, scores.get());
        Set<String> seen = new HashSet<>();
        for (int run = 0; run < 100; run++) {
            exec("ZADD game 1 a;ZADD u1 10 a");
            var step = begin(lines, new TreeMap<>());
            for (int i = 0; i < run / 2 && step instanceof Plan.Pending; i++) {
                step = Plans.next(step, group);
            }
            if (run % 2 == 0) {
                overdue.get().forEach(group::run);
                seen.add(scores.get());
            } else if (step instanceof Plan.Pending<Leaderboards, Answer> pending) {
                Plans.intent(step).ifPresent(group::submit);
                step = pending.next().apply(Unavailable.UNDER_WAY);
            }
            Plans.run(step, group, group::submit);
            overdue.get().forEach(group::run);
            seen.add(scores.get());
            assertEquals(List.of(), overdue.get());
        }
        assertEquals(allowed, seen);
    }

    private Plan.Step<Leaderboards, Answer> begin(String lines, Map<Integer, Served> served) {
        List<Line> all = Stream.of(lines.split(";")).map(KeyRuleTest::line).toList();
        return feature.serve(edge, new RespBatch(0, List.of(""), List.of(), all), true, served)
                .begin(PARTITIONS);
    }

    private String exec(String lines) {
        Map<Integer, Served> served = new TreeMap<>();
        Answer end = Plans.run(begin(lines, served), group, group::submit);
        return served.isEmpty()
                ? KeyRuleTest.text(end)
                : served.values().stream()
                        .map(one -> KeyRuleTest.text(one.answer()))
                        .collect(Collectors.joining(" "));
    }
}
