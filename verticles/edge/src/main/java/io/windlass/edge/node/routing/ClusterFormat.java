package io.windlass.edge.node.routing;

import java.util.concurrent.atomic.AtomicInteger;

/** The format that the cluster writes: the highest in any partition of this node. Any thread. */
public final class ClusterFormat {
    private final AtomicInteger inUse;

    /** Begins with {@code known}, before any partition has reported. */
    ClusterFormat(int known) {
        this.inUse = new AtomicInteger(known);
    }

    /** The format in use. */
    public int inUse() {
        return inUse.get();
    }

    /** Records that a partition uses {@code format}. */
    public void reached(int format) {
        inUse.accumulateAndGet(format, Math::max);
    }
}
