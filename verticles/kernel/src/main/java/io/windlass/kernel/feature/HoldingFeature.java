package io.windlass.kernel.feature;

import io.windlass.kernel.ports.memory.Holder;
import java.util.Optional;

/** A feature whose rows belong to named holders of memory, or name no tenant themselves. */
public interface HoldingFeature<S> extends Feature<S> {
    /**
     * The holder of a sampled row, found without a scan; empty to charge the row's component {@code tenant}, if it has
     * one. The row's share of its table's index and views goes with it.
     *
     * @param row a committed row of any of the feature's tables, as its record
     */
    Optional<Holder> holder(S committed, Object row);
}
