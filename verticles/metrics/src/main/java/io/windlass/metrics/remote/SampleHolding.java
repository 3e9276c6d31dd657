package io.windlass.metrics.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Knows whether this node has all samples. A node that does not keep them leaves a file that says
 * so, and removes it when it has become a holder and has fetched them. Any thread.
 */
public final class SampleHolding {
    private final ClusterPeers nodes;
    private final Path marker;
    private volatile boolean isPartial;

    /** Reads the state from the directory of the samples. */
    public SampleHolding(ClusterPeers nodes, Path directory) {
        this.nodes = nodes;
        this.marker = directory.resolve("partial");
        this.isPartial = Files.exists(marker);
    }

    public ClusterPeers nodes() {
        return nodes;
    }

    /** Whether this node keeps the samples, though it may still be fetching them. */
    public boolean isHolder() {
        return nodes.holds(nodes.node());
    }

    /** Whether this node may answer queries. */
    public boolean hasAll() {
        return !isPartial && isHolder();
    }

    /** Follows the placement. Called every second, by one worker at a time. */
    void turn(SampleReplication copies) throws IOException {
        if (!isHolder()) {
            copies.stopFetching();
            if (!isPartial) {
                Files.createDirectories(marker.getParent());
                Files.write(marker, new byte[0]);
                isPartial = true;
            }
        } else if (isPartial && copies.fetchAll()) {
            Files.deleteIfExists(marker);
            isPartial = false;
        }
    }
}
