package io.windlass.kernel.signal;

import java.util.function.IntSupplier;

/**
 * Creates the views and desks that handle a feature's signals.
 *
 * @param <S> the state of the feature
 */
public interface Signals<S> {
    /**
     * Creates an empty view when this node becomes the leader of a partition.
     *
     * @param partition its index
     * @param partitions the number of partitions in the feature's group
     */
    SignalView view(S committed, int partition, int partitions);

    /**
     * Creates the desk for the clients of one event loop.
     *
     * @param partitions the number of partitions in the feature's group
     * @param wholeFrom see {@link io.windlass.kernel.endpoint.Route#partition(int, int)}; a split may set it
     * @param out buffers signals for partitions, by index
     */
    SignalDesk desk(int partitions, IntSupplier wholeFrom, Outbox<Integer> out);
}
