package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.function.IntPredicate;

/** A feature that drops idle rows when memory is short. */
public interface EvictingFeature<S> extends Feature<S> {
    /**
     * The commands that drop idle rows of tenants that are short of memory. Asked like {@link ScheduledFeature#due}
     * while any is.
     */
    List<Command<S>> evictions(S committed, Deadlines deadlines, IntPredicate isShort);
}
