package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Unavailable;
import java.util.List;
import java.util.Optional;

/** The state of a node for its pages; implemented by the server. Any thread. */
public interface NodeStatus {
    /** The version of the node's software. */
    String version();

    /** The body of {@code GET /v1/info}. */
    Document info();

    /** The same for those who run the cluster, with names from the data of all tenants. */
    default Document infoForOperator() {
        return info();
    }

    /**
     * A file of the console, or its page, by the segments of the path below {@code /console/}. May
     * read from the class path, so call it on a worker thread.
     */
    default Optional<Asset> console(List<String> path) {
        return Optional.empty();
    }

    /** The other host from which the console's maps may load images. */
    default Optional<String> tileOrigin() {
        return Optional.empty();
    }

    /**
     * A file of the manual; {@code index} names the table of contents, and {@code api} the page of
     * the endpoints. May take a second, so call it on a worker thread.
     */
    default Optional<Asset> manual(String name) {
        return Optional.empty();
    }

    /** The counters that the console draws, since the node's start. */
    default Document live() {
        return out -> {};
    }

    /**
     * The digest of a partition's committed rows: replicas at the same position have the same one.
     * Empty if the node has no such partition.
     */
    Optional<Document> digest(String partition);

    /**
     * Transfers leadership of this node's partitions to nodes that are ready, and returns the
     * resulting leaders.
     */
    Future<Document> handOver();

    /** Lets the node take the system's time at once, and returns that. */
    default Document confirmClock() {
        return out -> {};
    }

    /** The placement of partitions. */
    default ClusterRoutes cluster() {
        return ClusterRoutes.NONE;
    }

    /**
     * Raises the event format to the newest that all nodes can read. Returns that format, or the
     * reason why it cannot be raised now.
     */
    Future<Answer> raiseFormat();

    /** The reason why the node cannot serve yet or any more; empty when it is ready. */
    Optional<Unavailable> trouble();

    /** The systems that the node serves. */
    default List<String> systems() {
        return List.of();
    }

    /** The systems that refuse some or all writes, while the node is ready for all else. */
    default List<RefusedWrites> refusedWrites() {
        return List.of();
    }

    /**
     * A system that refuses writes.
     *
     * @param resource {@code disk} or {@code memory}
     * @param detail a sentence with the remedy
     */
    record RefusedWrites(String system, String resource, String detail) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.text("system", system);
            out.text("resource", resource);
            out.text("detail", detail);
        }
    }
}
