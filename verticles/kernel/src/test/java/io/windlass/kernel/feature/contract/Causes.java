package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Checks what {@code scripts/replay --diff} relies on: the cause of an event leads to it again. */
final class Causes {
    private Causes() {}

    /** Returns how many of {@code events}, from the first on, the outcome of its cause makes. */
    static <S> int check(Outcome<S> again, List<Event<S>> events) {
        int count =
                again instanceof Outcome.Logged<S> logged
                        ? Math.min(logged.events().size(), events.size())
                        : 1;
        assertEquals(
                new Outcome.Logged<>(events.subList(0, count)),
                again,
                "the cause of an event comes to another outcome");
        return count;
    }
}
