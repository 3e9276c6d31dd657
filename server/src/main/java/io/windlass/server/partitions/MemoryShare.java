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
    private final Supplier<ClusterView> view;
    private volatile List<Integer> group = List.of();
    private volatile Counted counted = new Counted(-1, 0, 1);

    private record Counted(long version, int partitions, int replicas) {}

    MemoryShare(String node, Supplier<ClusterView> view) {
        this.node = node;
        this.view = view;
    }

    /** Takes the present partitions of the group, which only become more. */
    MemoryShare among(List<Integer> partitions) {
        if (partitions.size() > group.size()) {
            group = partitions;
        }
        return this;
    }

    @Override
    public int getAsInt() {
        Placement placement = view.get().placement();
        Counted now = counted;
        List<Integer> all = group;
        if (now.version != placement.version() || now.partitions != all.size()) {
            now = new Counted(placement.version(), all.size(), Math.max(1, placement.share(node, all)));
            counted = now;
        }
        return now.replicas;
    }
}
