package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import java.util.List;

/**
 * The partitions of a group with their admission limits, so that an overloaded group refuses only
 * its own commands.
 *
 * @param partitions in order of number
 * @param admission limits its commands in flight
 * @param batches the batches waiting for admission
 */
record HostedGroup(List<PartitionVerticle> partitions, Admission admission, WaitingBatches batches) {
    /** Represents a missing group; admits nothing. */
    static final HostedGroup NONE = of(List.of());

    /** Whether it has partitions. */
    boolean isThere() {
        return !partitions.isEmpty();
    }

    /** Creates a group whose capacity is the sum of its partitions' inbox limits. */
    static HostedGroup of(List<PartitionVerticle> partitions) {
        long commands = 0;
        long bytes = 0;
        for (PartitionVerticle partition : partitions) {
            commands += partition.settings().limits().inboxCommands();
            bytes += partition.settings().limits().inboxBytes();
        }
        Admission admission = new Admission((int) Math.min(commands, Integer.MAX_VALUE / 2));
        return new HostedGroup(partitions, admission, new WaitingBatches(admission, bytes));
    }
}
