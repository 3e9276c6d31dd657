package io.windlass.kernel.feature;

import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.rule.Command;
import java.util.List;

/** A feature that shares tables with the edges and the other partitions. */
public interface SharingFeature<S> extends Feature<S> {
    SharedTable NOTHING_SHARED = () -> 0;

    /** The version of the shared tables, which counts their changes. */
    long sharedNumber(S committed);

    /**
     * An immutable copy of this partition's committed shared tables, which edges read without
     * asking a partition.
     */
    SharedTable shared(S committed);

    /** The commands that bring another partition's shared tables from {@code after} up to date. */
    default List<Command<S>> sharedChanges(S committed, long after) {
        return List.of();
    }

    static <S> long sharedNumberOf(Feature<S> feature, S committed) {
        return feature instanceof SharingFeature<S> own ? own.sharedNumber(committed) : 0;
    }

    static <S> SharedTable sharedOf(Feature<S> feature, S committed) {
        return feature instanceof SharingFeature<S> own ? own.shared(committed) : NOTHING_SHARED;
    }
}
