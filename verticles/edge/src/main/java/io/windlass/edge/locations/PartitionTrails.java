package io.windlass.edge.locations;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.ReplicaLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The location history of one partition in a placed cluster, in a directory of its own. A file
 * marks it as partial until the steps of the earlier replicas have arrived. Any thread.
 *
 * <pre>
 * message   partition u32 | a message of {@link TrailPeers} or {@link TrailCatchUp}
 * </pre>
 */
final class PartitionTrails implements ReplicaLink {
    static final String PARTIAL = "partial";

    private final int partition;
    private final ReplicaLink link;
    private final Path directory;
    private final TrailStore store;
    private volatile Receiver receiver;
    private volatile boolean isWhole;
    private volatile long usedNanos = System.nanoTime();

    /** Opens the directory, and begins anew if it is partial. Blocks. */
    PartitionTrails(int partition, ReplicaLink link, Path directory, Function<ReplicaLink, TrailStore> opener)
            throws IOException {
        this.partition = partition;
        this.link = link;
        this.directory = directory;
        this.isWhole = Files.isDirectory(directory) && !Files.exists(directory.resolve(PARTIAL));
        if (!isWhole) {
            clear();
        }
        this.store = opener.apply(this);
    }

    private void clear() throws IOException {
        Path marker = Files.write(Files.createDirectories(directory).resolve(PARTIAL), new byte[0]);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(one -> !one.equals(marker)).toList()) {
                Files.delete(file);
            }
        }
    }

    TrailStore store() {
        return store;
    }

    boolean isWhole() {
        return isWhole;
    }

    /** Notes that the node has a replica, and whether the history is whole by now. Blocks. */
    void keep() throws IOException {
        usedNanos = System.nanoTime();
        if (!isWhole && store.hasCaughtUp()) {
            Files.deleteIfExists(directory.resolve(PARTIAL));
            isWhole = true;
        }
    }

    /** The time since the node had a replica, or another node fetched steps. */
    long idleNanos() {
        return System.nanoTime() - usedNanos;
    }

    /** Deletes the files once the store is closed. Blocks. */
    void delete() throws IOException {
        clear();
        Files.delete(directory.resolve(PARTIAL));
        Files.delete(directory);
    }

    /** Takes a message; false for a request that a partial history must not answer. */
    boolean take(String node, byte[] message) {
        if (TrailCatchUp.refusal(message).isPresent()) {
            if (!isWhole) {
                return false;
            }
            usedNanos = System.nanoTime();
        }
        receiver.received(node, message);
        return true;
    }

    static byte[] head(int partition) {
        return new Sink(Integer.BYTES).u32(partition).toBytes();
    }

    @Override
    public void open(Receiver own) {
        receiver = own;
    }

    @Override
    public void send(String node, List<byte[]> message) {
        link.send(
                node,
                Stream.concat(Stream.of(head(partition)), message.stream()).toList());
    }

    @Override
    public boolean isReachable(String node) {
        return link.isReachable(node);
    }

    @Override
    public void close() {
        // The link belongs to all partitions.
    }
}
