package io.windlass.server.replica;

import static io.windlass.server.replica.PreferredLeader.PEACE_LOOKS;
import static io.windlass.server.replica.PreferredLeader.STEADY_LOOKS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreferredLeaderTest {
    private static final List<String> NODES = List.of("b", "a", "c");
    private static final ReplicaStatus START = ReplicaStatus.atStart(1);
    private static final ReplicaStatus LEADS = START.leading("b");

    private final Set<String> there = new HashSet<>(NODES);
    private final PreferredLeader first = of(1);

    @Test
    void nodesTakeTurnsInTheOrderOfTheirNames() {
        List<Integer> given = IntStream.rangeClosed(1, 6)
                .filter(number -> looks(of(number)) > 0)
                .boxed()
                .toList();
        assertEquals(List.of(1, 3, 4, 6), given);
    }

    @Test
    void aNodeThatComesBackGetsItsShareWhenItIsSteady() {
        there.remove("a");
        assertEquals(0, looks(first));
        there.add("a");
        assertEquals(STEADY_LOOKS, looks(first));
    }

    @Test
    void aNodeThatGaveItAwayIsLeftInPeace() {
        first.look(START.following(Optional.of("a")));
        first.look(START.following(Optional.empty()));
        assertEquals(PEACE_LOOKS, looks(first));
    }

    @Test
    void aNodeThatDiedAsLeaderGetsItBackSoon() {
        first.look(START.following(Optional.of("a")));
        there.remove("a");
        first.look(LEADS);
        there.add("a");
        assertEquals(STEADY_LOOKS, looks(first));
    }

    private PreferredLeader of(int partition) {
        return new PreferredLeader(partition, "b", NODES, there::contains);
    }

    /** The number of looks until a leader hands over, 0 if it does not. */
    private static int looks(PreferredLeader preference) {
        return IntStream.rangeClosed(1, PEACE_LOOKS)
                .filter(look -> preference.look(LEADS).isPresent())
                .findFirst()
                .orElse(0);
    }
}
