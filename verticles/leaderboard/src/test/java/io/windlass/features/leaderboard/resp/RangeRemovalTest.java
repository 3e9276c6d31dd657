package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.GuardedChange;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members that are selected by rank are removed only if they have not changed since. */
class RangeRemovalTest {
    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final LiveRun<Leaderboards> live = new LiveRun<>(feature);

    @Test
    void aMemberWithAnotherScoreIsFoundAgain() {
        send("ZADD b 5 u5 6 u6");
        // given the highest member is found, and then another one is the highest
        Plan<Leaderboards> plan = ((Verb.Planned<Leaderboards>) read("ZPOPMAX b")).plan();
        var removal = (Plan.Pending<Leaderboards, Answer>)
                Plans.next(plan.begin(1), new CalledGroup<>(live.feature(), List.of(live)));
        GuardedChange found =
                (GuardedChange) Plans.intent(removal).orElseThrow().command();
        send("ZADD b 1 u6");

        // when it is to be removed, then that is refused
        Answer refusal = live.submit(found);
        assertEquals("scores-changed-meanwhile {}", JsonText.of(refusal));

        // and the next try takes the other one
        Answer answer = Plans.run(partitions -> removal.next().apply(refusal), List.of(live));
        assertEquals("DONE {\"member\":\"u5\",\"score\":5}", JsonText.of(answer));
        assertEquals(found, GuardedChange.read(new Source(bytes(found))));
    }

    @Test
    void longRangesAreRemovedInSteps() {
        // given 2,500 members, whose scores are their numbers
        String pairs = IntStream.range(0, 2_500)
                .mapToObj(member -> member + " u" + member)
                .collect(Collectors.joining(" "));
        send("ZADD b " + pairs);
        // when
        String removed = send("ZREMRANGEBYRANK b 2 -3");
        // then the lowest and the highest two are left
        assertEquals("DONE {\"count\":2496}", removed);
        String left = send("ZRANGE b 0 -1");
        assertTrue(
                List.of("u0", "u1", "u2498", "u2499").stream().allMatch(member -> left.contains('"' + member + '"')),
                left);
        assertEquals("DONE {\"count\":4}", send("ZREMRANGEBYSCORE b -inf +inf"));
        assertEquals("DONE {\"count\":0}", send("DEL b"));
    }

    @Test
    void removedMembersGiveTheirMemoryBackAndTheOthersKeepTheirRanks() {
        long[] bytes = new long[4];
        for (int round = 0; round < bytes.length; round++) {
            for (int i = 0; i < 5_000; i++) {
                send("ZADD flood " + i + " u" + round + "-" + i);
            }
            send("ZADD b " + round + " stays" + round);
            send("DEL flood");
            live.pass(1);
            live.commitAll();
            bytes[round] = live.tables().memoryBytes();
        }

        // The parts of the index differ by a few slots, which depend on the names.
        assertEquals(0, (bytes[3] - bytes[1]) / 256, "10,000 removed members have left memory behind");
        assertEquals(
                List.of(), feature.state(live.tables().committed()).tombstones().due(0));
        assertEquals("DONE {\"count\":4}", send("ZCARD b"));
    }

    private static byte[] bytes(GuardedChange change) {
        Sink sink = new Sink(64);
        change.write(sink);
        return sink.toBytes();
    }

    private String send(String line) {
        String answer = JsonText.of(live.serve(read(line)));
        live.commitAll();
        return answer;
    }

    private Verb.Demand<Leaderboards> read(String line) {
        List<String> words = List.of(line.split(" "));
        Read<Verb.Demand<Leaderboards>> read = feature.respCommands().stream()
                .filter(one -> one.name().equals(words.get(0)))
                .findFirst()
                .orElseThrow()
                .read(0, words.subList(1, words.size()));
        return ((Read.Good<Verb.Demand<Leaderboards>>) read).value();
    }
}
