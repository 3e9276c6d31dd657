package io.windlass.kernel.feature;

import java.util.List;

/** A feature that has events with causes in other logs, as errands and plans that commit make them. */
public interface CausalFeature<S> extends Feature<S> {
    /** The causes of its events in a group of these logs. */
    Causes<S> causes(List<Causes.Log<S>> group);
}
