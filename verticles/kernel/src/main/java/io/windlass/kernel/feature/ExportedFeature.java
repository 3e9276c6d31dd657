package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Event;

/** A feature that lets its events be exported, see {@link Event#notices}. */
public interface ExportedFeature<S> extends Feature<S> {}
