package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.ReadCommand;
import java.util.List;

/**
 * Lets packed commands read the rows they need from other partitions before they are submitted. If
 * that read fails, the deciding partition refuses the command.
 *
 * @param home the mailbox of the caller's loop, where everything but the reads runs
 */
record ReadBefore<S>(
        Feature<S> feature,
        PackedCommands<S> packed,
        List<PartitionVerticle> partitions,
        Forwarding forwarding,
        Mailbox<Runnable> home) {
    /**
     * Runs {@code then} on the caller's loop when everything is read; at once if there is nothing
     * to read.
     */
    void start(Runnable then) {
        IndexesByPartition needs = new IndexesByPartition(partitions.size(), packed.count());
        boolean isNeeded = false;
        for (int i = 0; i < packed.count() && partitions.size() > 1; i++) {
            int partition = packed.reads(i, partitions.size());
            if (partition != PackedCommands.NOBODY) {
                needs.add(partition, i);
                isNeeded = true;
            }
        }
        if (isNeeded) {
            home.put(() -> needs.send(home, this::read, then));
        } else {
            then.run();
        }
    }

    private void read(int index, int[] indexes, Runnable done) {
        PartitionVerticle partition = partitions.get(index);
        ReadCommand<S> command = packed.reading(indexes);
        forwarding.deliver(
                feature,
                partition,
                command,
                reply -> home.put(() -> {
                    try {
                        packed.read(indexes, reply.answer());
                    } catch (RuntimeException | Error exception) {
                        InternalErrors.ROUTING.add(exception);
                    }
                    done.run();
                }));
    }
}
