package io.windlass.edge.node.hosting;

import java.util.List;
import java.util.Optional;

/**
 * The partition leaders as announced by the nodes: a hint that may be stale or false. Any thread; never
 * blocks.
 */
public interface Directory {
    /** An empty directory, used when none is configured. */
    Directory NONE = new Directory() {
        @Override
        public void announce(int partition, int term) {}

        @Override
        public Optional<String> leader(int partition) {
            return Optional.empty();
        }

        @Override
        public void stop() {}
    };

    /** Announces asynchronously that this node leads {@code partition} in {@code term}. */
    void announce(int partition, int term);

    /**
     * Like {@link #announce(int, int)}, with the nodes of the partition in a placement's version.
     */
    default void announce(int partition, int term, long version, List<String> replicas) {
        announce(partition, term);
    }

    /** The nodes of a partition, as its leader has announced them; empty if it has not. */
    default List<String> replicas(int partition) {
        return List.of();
    }

    /** The node that announced the highest term for {@code partition}. */
    Optional<String> leader(int partition);

    /** Leaves the directory permanently, in the background. */
    void stop();
}
