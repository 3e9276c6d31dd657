package io.windlass.edge.node.hosting;

import io.windlass.kernel.partition.Partition;

/** A task that runs on a partition's loop. */
@FunctionalInterface
public interface PartitionTask {
    /** Runs the task. */
    void run(Partition partition);

    /** Its approximate memory use while queued, in bytes. */
    default int bytes() {
        return 512;
    }

    /** Whether it may use the mailbox's share for urgent commands. */
    default boolean isUrgent() {
        return false;
    }
}
