package io.windlass.server.partitions;

import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.Placement;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The number of replicas among which a node divides the memory of a group. A partition asks after
 * each frame, so it is computed once for each placement. Any thread.
 */
final class MemoryShare implements IntSupplier {
    private final String node;
    private final List<Integer> group;
    private final Supplier<ClusterView> view;
    private volatile Counted counted = new Counted(-1, 1);

    private record Counted(long version, int replicas) {}

    MemoryShare(String node, List<Integer> group, Supplier<ClusterView> view) {
        this.node = node;
        this.group = group;
        this.view = view;
    }

    @Override
    public int getAsInt() {
        Placement placement = view.get().placement();
        Counted now = counted;
        if (now.version != placement.version()) {
            now = new Counted(placement.version(), Math.max(1, placement.share(node, group)));
            counted = now;
        }
        return now.replicas;
    }
}
