package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Unavailable;

/**
 * An immutable copy, published to edges, of a table that is replicated to all partitions of a
 * group.
 */
public interface SharedTable {
    /** The answer to a request that an edge has routed by an old version of a table. */
    Unavailable STALE = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND,
            "this node has not seen a recent change yet: send the same request again");

    /** The layout of a group's keys, as an edge knows it apart from its tables. */
    enum KeyLayout {
        /** The source is no node. */
        UNKNOWN,
        ONE_PARTITION,
        /** The group has several partitions, is splitting, or does not exist yet. */
        ANY_PARTITIONS,
        /** The owner wants the keys of a tenant in all partitions. */
        SPREAD
    }

    /** Provides the newest shared tables that an edge knows. */
    interface Source {
        <T extends SharedTable> T shared(Class<T> type);

        /** Whether every node reads {@code format}, so that a command may use its layouts. */
        default boolean writes(int format) {
            return true;
        }

        default KeyLayout keyLayout(String group) {
            return KeyLayout.UNKNOWN;
        }
    }

    /**
     * The table's version, which counts its changes. Partitions at the same version hold the same
     * rows.
     */
    long number();

    /**
     * Whether edges use a version only when every partition has it; otherwise they use the newest.
     */
    default boolean needsAllPartitions() {
        return true;
    }

    /** The number of partitions that a node has to serve before it may use the table, if its group gains some. */
    default int partitions() {
        return 0;
    }
}
