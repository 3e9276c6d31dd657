package io.windlass.kernel.feature;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Source;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.protocol.PackedKind;
import java.util.List;

/** A feature that takes packed commands on the binary port. */
public interface PackedFeature<S> extends Feature<S> {
    List<PackedKind<S>> packed();

    /** Reads the items that another node has checked and routed, see {@link PackedItems#codec}. */
    default PackedItems<S> readItems(SharedTable.Source edge, Source source) {
        throw new Invariant("this feature forwards no packed items");
    }

    static <S> List<PackedKind<S>> packedOf(Feature<S> feature) {
        return feature instanceof PackedFeature<S> own ? own.packed() : List.of();
    }
}
