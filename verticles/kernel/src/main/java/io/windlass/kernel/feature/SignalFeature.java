package io.windlass.kernel.feature;

import io.windlass.kernel.signal.Signals;

/** A feature that handles transient input, which is not logged. */
public interface SignalFeature<S> extends Feature<S> {
    Signals<S> signals();
}
