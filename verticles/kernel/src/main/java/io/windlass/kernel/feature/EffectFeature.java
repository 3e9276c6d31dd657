package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/** A feature that calls external services. */
public interface EffectFeature<S> extends Feature<S> {
    /**
     * The outbound requests that are due, see {@link io.windlass.kernel.effect}. Asked like {@link
     * ScheduledFeature#due}, up to twenty times a second, so a hundred per call are enough.
     */
    List<Effect<S>> effects(S committed, Deadlines deadlines);
}
