package io.windlass.kernel.partition;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.table.Tables;
import java.util.BitSet;
import java.util.function.LongSupplier;

/**
 * A feature with its state in one partition.
 *
 * @param feature the feature
 * @param decided its state as the leader decided it
 * @param committed its state as committed
 * @param version rises when a commit changes a table of that state
 */
record Hosted<S>(Feature<S> feature, S decided, S committed, LongSupplier version) {
    static <S> Hosted<S> of(Feature<S> feature, Tables tables) {
        BitSet used = new BitSet();
        return new Hosted<>(
                feature,
                feature.state(tables.decided()),
                feature.state(tables.committed(used)),
                () -> tables.version(used));
    }
}
