package io.windlass.kernel.packed;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.function.IntConsumer;

/** Carries {@link PackedItems} to the node that decides them, and their outcomes back, without rendering a success. */
public interface ItemCodec {
    ItemOutcomes outcomes();

    /** Writes the items for {@link io.windlass.kernel.feature.PackedFeature#readItems}. */
    void writeItems(Sink sink);

    /** Writes their outcomes; {@code other} writes the one at an index that has no packed form. */
    void writeOutcomes(Sink sink, IntConsumer other);

    /** Records the outcomes that the other node has written; {@code other} reads those without a packed form. */
    void readOutcomes(Source source, IntConsumer other);
}
