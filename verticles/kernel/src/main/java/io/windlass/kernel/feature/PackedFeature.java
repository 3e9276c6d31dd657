package io.windlass.kernel.feature;

import io.windlass.kernel.protocol.PackedKind;
import java.util.List;

/** A feature that takes packed commands on the binary port. */
public interface PackedFeature<S> extends Feature<S> {
    List<PackedKind<S>> packed();

    static <S> List<PackedKind<S>> packedOf(Feature<S> feature) {
        return feature instanceof PackedFeature<S> own ? own.packed() : List.of();
    }
}
