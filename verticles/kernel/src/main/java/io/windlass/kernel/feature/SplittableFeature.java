package io.windlass.kernel.feature;

import io.windlass.kernel.split.Division;

/** A feature that lets its partitions split. */
public interface SplittableFeature<S> extends Feature<S> {
    /**
     * The rules that divide its rows in a split. A group with a table that has no rule does not split.
     */
    Division<S> division();

    static <S> Division<S> divisionOf(Feature<S> feature) {
        return feature instanceof SplittableFeature<S> own ? own.division() : new Division<>();
    }
}
