package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Event;

/** A feature that ends credentials, which a restore must not bring back. */
public interface RevokingFeature<S> extends Feature<S> {

    /** Whether a restore that drops {@code event} decides its command again. */
    boolean isRevocation(Event<S> event);
}
