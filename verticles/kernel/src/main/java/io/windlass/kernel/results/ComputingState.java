package io.windlass.kernel.results;

import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The state of a feature that has {@link ComputedEvent}s. */
public interface ComputingState {
    Rulebook rulebook();

    /**
     * The {@link ForeignEvent}s that the rehearsed events call for. They are logged in the same frame, from {@code
     * next} on.
     */
    default List<? extends Event<?>> foreignEvents(Moment next) {
        return List.of();
    }
}
