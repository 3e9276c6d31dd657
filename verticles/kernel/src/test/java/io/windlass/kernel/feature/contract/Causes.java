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
        List<Event<S>> made = again instanceof Outcome.Logged<S> logged ? logged.events() : List.of();
        // A replay accepts the fallback too.
        if (again instanceof Outcome.Logged<S> logged
                && !logged.fallback().isEmpty()
                && !made.get(0).equals(events.get(0))) {
            made = logged.fallback();
        }
        int count = Math.max(1, Math.min(made.size(), events.size()));
        assertEquals(events.subList(0, count), made, () -> "the cause of an event comes to " + again);
        return count;
    }
}
