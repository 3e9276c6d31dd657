package io.windlass.kernel.feature;

import java.util.function.IntSupplier;

/** A feature that must know whether its cluster was restored. */
public interface RestoreAwareFeature<S> extends Feature<S> {
    /**
     * The feature for a cluster whose history may have gone back. One that counts its ids must not repeat the lost
     * ones.
     *
     * @param incarnation 0 in a cluster that was never restored, else a random number below 2^29 for each restore
     */
    Feature<S> in(IntSupplier incarnation);
}
