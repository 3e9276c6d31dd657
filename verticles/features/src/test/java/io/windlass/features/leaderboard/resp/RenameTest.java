package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.field.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renaming sorted sets in a group of two partitions, also when the plan ends early. */
class RenameTest {
    private static final int SIZE = 600;
    private static final Answer DOWN = new Unavailable(Unavailable.Reason.NO_LEADER, "no leader");

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final CalledGroup<Leaderboards> group = CalledGroup.of(feature, 2);
    private final String source = keyIn(0, "a");

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFailureAtAnyStepLeavesOneKeyCompleteAndSaysWhich(int partition) {
        String target = keyIn(partition, "b");
        for (int steps = 0; ; steps++) {
            fill();
            send("DEL " + target);
            send("ZADD " + target + " 1 old");
            int[] left = {steps};
            Answer answer = send(
                    "RENAME %s %s".formatted(source, target), intent -> left[0]-- > 0 ? group.submit(intent) : DOWN);
            assertEquals(count(SIZE), text("ZCARD " + (answer.equals(DOWN) ? source : target)));
            if (answer instanceof Answer.Accepted) {
                assertEquals(count(0), text("ZCARD " + source));
                return;
            }
        }
    }

    @Test
    void aScoreThatChangesOnTheWayToAnotherPartitionStaysInTheSource() {
        String target = keyIn(1, "b");
        fill();
        send("EXPIRE " + source + " 100");
        send("RENAME %s %s".formatted(source, target), intent -> {
            send("ZADD " + source + " XX 107 u7");
            return group.submit(intent);
        });
        assertEquals("DONE {\"score\":107}", text("ZSCORE " + source + " u7"));
        assertEquals(count(1), text("ZCARD " + source));
        assertEquals(count(SIZE), text("ZCARD " + target));
        assertEquals(count(100), text("TTL " + target));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void fullMemoryCanRefuseOnlyTheCopy(int partition) {
        fill();
        List<Boolean> freeing = new ArrayList<>();
        send("RENAME %s %s".formatted(source, keyIn(partition, "b")), intent -> {
            freeing.add(intent.command().isFreeing(group.partitions().get(0).decided(), false));
            return group.submit(intent);
        });
        assertEquals(List.of(false, false, true, true), freeing);
    }

    @Test
    void aHashStaysInItsPartition() {
        send("HSET " + source + " a 1");
        assertTrue(text("RENAME " + source + " " + keyIn(1, "b")).startsWith("cross-slot"));
        assertEquals(count(1), text("HLEN " + source));
    }

    private void fill() {
        send(IntStream.range(0, SIZE)
                .mapToObj(i -> i + " u" + i)
                .collect(Collectors.joining(" ", "ZADD " + source + " ", "")));
    }

    private static String keyIn(int partition, String prefix) {
        return IntStream.range(0, 100)
                .mapToObj(i -> prefix + i)
                .filter(key -> Route.of(0, key).partition(2).orElseThrow() == partition)
                .findFirst()
                .orElseThrow();
    }

    private static String count(long count) {
        return "DONE {\"count\":" + count + "}";
    }

    private String text(String line) {
        return JsonText.of(send(line));
    }

    private Answer send(String line) {
        return send(line, group::submit);
    }

    private Answer send(String line, Function<Verb.Intent<Leaderboards>, Answer> execute) {
        List<String> words = List.of(line.split(" "));
        var read = feature.respCommands().stream()
                .filter(one -> one.name().equals(words.get(0)))
                .findFirst()
                .orElseThrow()
                .read(0, words.subList(1, words.size()));
        Verb.Demand<Leaderboards> demand = ((Read.Good<Verb.Demand<Leaderboards>>) read).value();
        if (demand instanceof Verb.Planned<Leaderboards> planned) {
            return Plans.run(planned.plan().begin(2), group, execute);
        }
        return demand instanceof Verb.Intent<Leaderboards> intent
                ? group.submit(intent)
                : group.ask((Verb.Inquiry<Leaderboards>) demand);
    }
}
