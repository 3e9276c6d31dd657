package io.windlass.kernel.feature;

import java.util.List;

/** A feature that sends errands. */
public interface ErrandFeature<S> extends CausalFeature<S> {
    /**
     * The pending {@link Errand commands for other partitions}, of format 3 only. Asked like {@link
     * ScheduledFeature#due}.
     */
    List<Errand<S>> errands(S committed);
}
