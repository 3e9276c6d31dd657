package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.PeerCalls;
import io.windlass.kernel.feature.Feature;
import java.util.concurrent.atomic.AtomicInteger;

/** The format that the cluster writes: the highest in any partition of this node. Any thread. */
public final class ClusterFormat {
    /**
     * The newest format that the first write to a feature may turn on. Its release served new
     * features without {@code POST /v1/cluster/format}; later formats wait for the operator.
     */
    private static final int BY_FIRST_WRITE = 2;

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

    /** The format to which a write to {@code feature} may raise a partition that refused it. */
    int allowedFor(Feature<?> feature, PeerCalls peers) {
        int first = feature.firstFormat();
        boolean isAllowed = first <= Math.min(BY_FIRST_WRITE, peers.readableFormat());
        return isAllowed ? Math.max(first, inUse()) : inUse();
    }
}
