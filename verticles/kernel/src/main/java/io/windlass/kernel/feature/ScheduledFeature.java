package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/** A feature that submits commands of its own when they are due. */
public interface ScheduledFeature<S> extends Feature<S> {
    /**
     * The commands that are due. The leader asks when it takes over, after a commit has changed a table of the
     * feature's state, at its {@link Deadlines}, and as long as the answer is not empty. So a command may be submitted
     * again before it has committed, and must detect that.
     */
    List<Command<S>> due(S committed, Deadlines deadlines);

    /** This replica has become the leader, and starts the deadlines that a leader keeps only in its memory. */
    default void lead(S committed, long nowNanos) {}
}
