package io.windlass.metrics.remote;

import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Knows whether this node has all samples. A node that does not keep them, or starts on an empty
 * disk, leaves a file that says so, and removes it when it has fetched them. Any thread.
 */
public final class SampleHolding {
    /** The name of that file in the directory of the samples. */
    public static final String PARTIAL = "partial";

    private final ClusterPeers nodes;
    private final Path marker;
    private volatile Optional<SampleReplication> replication = Optional.empty();
    private volatile boolean isPartial;
    private volatile boolean willReplicate;
    private boolean isMarked;
    private boolean hasDropped;

    /** The marks of the losses that the current fetch makes good. */
    private final List<Path> refetched = new ArrayList<>();

    /** Reads the state from the directory of the samples, before any store makes it. */
    public SampleHolding(ClusterPeers nodes, Path directory) {
        this.nodes = nodes;
        this.willReplicate = !nodes.others().isEmpty();
        this.marker = directory.resolve(PARTIAL);
        this.isMarked = Files.exists(marker);
        this.isPartial = isMarked || (!nodes.others().isEmpty() && !Files.exists(directory));
    }

    public ClusterPeers nodes() {
        return nodes;
    }

    /** Whether this node keeps the samples, though it may still be fetching them. */
    public boolean isHolder() {
        return nodes.holds(nodes.node());
    }

    boolean isPartial() {
        return isPartial && !nodes.others().isEmpty();
    }

    /** Whether this node is fetching samples that it may have missed from a node that answers. */
    public boolean isCatchingUp() {
        return isHolder() && replication.map(SampleReplication::isBehind).orElse(willReplicate);
    }

    /** Whether this node has all samples that it can know of. */
    public boolean hasAll() {
        return isHolder() && !isPartial() && !isCatchingUp();
    }

    /**
     * Whether this node answers queries from its own samples: if it has all, or if no node has and
     * waiting does not help.
     */
    public boolean isReady() {
        if (hasAll()) {
            return true;
        }
        if (!isHolder() || replication.isEmpty() || !complete().isEmpty()) {
            return false;
        }
        SampleReplication copies = replication.get();
        // An empty disk counts only in a cluster of which some nodes have never started.
        return isPartial() ? nodes.placed().get().isEmpty() && copies.isAmongNewNodes() : !copies.isStarting();
    }

    /** The other nodes that answer, and say that they have all samples. */
    public List<String> complete() {
        return replication.map(SampleReplication::complete).orElse(List.of());
    }

    /** Notes that the replication could not start, so that queries do not wait for it. */
    void giveUp() {
        willReplicate = false;
    }

    /** Called once, before the first turn. */
    void follow(SampleReplication copies) throws IOException {
        replication = Optional.of(copies);
        mark(isPartial);
    }

    /** Follows the placement. Called every second, by one worker at a time. */
    void turn(SampleReplication copies, SampleStores stores) throws IOException {
        if (isHolder()) {
            hasDropped = false;
            if (!isPartial && !copies.complete().isEmpty()) {
                for (int tenant : stores.tenants()) {
                    refetched.addAll(stores.of(tenant).losses());
                }
            }
            mark((isPartial || !refetched.isEmpty()) && !copies.fetchAll());
            while (!isPartial && !refetched.isEmpty()) {
                stores.write();
                Files.deleteIfExists(refetched.remove(0));
            }
            return;
        }
        copies.stopFetching();
        mark(true);
        if (!hasDropped && copies.isHandedOver()) {
            for (int tenant : stores.tenants()) {
                stores.of(tenant).delete(List.of(), Long.MIN_VALUE, Long.MAX_VALUE);
                for (Path loss : stores.of(tenant).losses()) {
                    Files.deleteIfExists(loss);
                }
            }
            hasDropped = true;
        }
    }

    private void mark(boolean next) throws IOException {
        isPartial = next;
        if (next && !isMarked) {
            Files.createDirectories(marker.getParent());
            Files.write(marker, new byte[0]);
        } else if (!next && isMarked) {
            Files.deleteIfExists(marker);
        }
        isMarked = next;
    }
}
