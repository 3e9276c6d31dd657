package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.friends.state.Circles;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two end users, each with a token, against a model of what each has agreed to. */
class ConsentTest {
    private static final Pair PAIR = Pair.of(0, "ann", "ben");
    private static final long END = 4_000_000_000_000_000_000L;

    private final FriendsFeature feature = new FriendsFeature();
    private final LiveRun<Friends> live = new LiveRun<>(feature);

    @Seeds(20)
    void aUserIsShownOnlyAsThatUserHasChosen(long seed) {
        Random random = new Random(seed);
        Map<Boolean, Precision> chosen = new HashMap<>();
        for (int step = 0; step < 100; step++) {
            boolean isAnn = random.nextBoolean();
            if (random.nextInt(5) == 0) {
                live.submit(new Unfriend(PAIR, isAnn));
                chosen.clear();
                continue;
            }
            Optional<Precision> precision = Optional.of(
                            List.of(Precision.values()).get(random.nextInt(3)))
                    .filter(any -> random.nextBoolean());

            share(isAnn, precision, Optional.empty());

            chosen.put(isAnn, precision.orElse(chosen.getOrDefault(isAnn, Precision.EXACT)));
            assertEquals(chosen.getOrDefault(true, Precision.OFF), friendship().firstShown());
            assertEquals(chosen.getOrDefault(false, Precision.OFF), friendship().secondShown());
        }
    }

    @Test
    void aUserCannotExtendTheTimeForWhichTheFriendIsShown() {
        share(true, Optional.empty(), Optional.of(END));
        share(false, Optional.empty(), Optional.empty());

        share(true, Optional.empty(), Optional.of(END + 1));

        assertEquals(List.of(END, END), shownUntil());
        share(false, Optional.empty(), Optional.of(END - 1));
        assertEquals(List.of(END, END - 1), shownUntil());
    }

    @Test
    void aKeyStillSpeaksForBothUsers() {
        live.submit(new Befriend(PAIR, true, Optional.of(Precision.COARSE), END));

        assertEquals(Precision.EXACT, friendship().secondShown());
    }

    private Answer share(boolean isAnn, Optional<Precision> precision, Optional<Long> end) {
        return live.submit(
                new Share(new Befriend(PAIR, isAnn, precision, end.orElse(Long.MAX_VALUE)), end.isEmpty(), false));
    }

    private List<Long> shownUntil() {
        live.commitAll();
        Circles circles = feature.state(live.tables().committed()).graph();
        return Stream.of(
                        circles.find(PAIR.firstKey(), PAIR.secondKey()),
                        circles.find(PAIR.secondKey(), PAIR.firstKey()))
                .map(shown -> shown.orElseThrow().untilNanos())
                .toList();
    }

    private Friendship friendship() {
        live.commitAll();
        return feature.state(live.tables().committed()).friendship(PAIR).orElseThrow();
    }
}
