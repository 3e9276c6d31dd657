package io.windlass.kernel.feature;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/** A feature that sends errands. */
public interface ErrandFeature<S> extends CausalFeature<S> {
    /**
     * The pending {@link Errand commands for other partitions}, of format 3 only. Asked like {@link
     * ScheduledFeature#due}.
     */
    List<Errand<S>> errands(S committed);

    /** The plans that the leader runs, such as those that a failed node has left. Asked again when all have ended. */
    default List<Plan<S>> plans(S committed, Deadlines deadlines) {
        return List.of();
    }
}
