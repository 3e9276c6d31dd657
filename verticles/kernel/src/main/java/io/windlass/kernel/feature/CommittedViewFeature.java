package io.windlass.kernel.feature;

import io.windlass.kernel.table.TableSource;

/** A feature that decides with views that only its committed state has. */
public interface CommittedViewFeature<S> extends Feature<S> {
    /** The state of the decided rows, for rules that need the views of the {@code committed} ones. */
    S decidedState(TableSource source, S committed);

    static <S> S decidedStateOf(Feature<S> feature, TableSource source, S committed) {
        return feature instanceof CommittedViewFeature<S> own
                ? own.decidedState(source, committed)
                : feature.state(source);
    }
}
