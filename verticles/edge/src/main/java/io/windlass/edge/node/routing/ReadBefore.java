package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.ReadCommand;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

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
        Consumer<Answer> take = answer -> home.put(() -> {
            try {
                packed.read(indexes, answer);
            } catch (RuntimeException | Error exception) {
                InternalErrors.ROUTING.add(exception);
            }
            done.run();
        });
        if (forwarding.format().inUse() < ReadCommand.FORMAT) {
            readReplica(partition, command, take);
        } else {
            forwarding.deliver(feature, partition, command, reply -> take.accept(reply.answer()));
        }
    }

    /** During an upgrade the leader may not know the command, and every node has a replica. */
    private void readReplica(PartitionVerticle partition, ReadCommand<S> command, Consumer<Answer> take) {
        if (!partition.read(Freshness.NEWEST, here -> take.accept(answer(here, command)))) {
            take.accept(NodeReplies.FULL);
        }
    }

    private Answer answer(Optional<Partition> here, ReadCommand<S> command) {
        try {
            return here.map(replica -> command.read(replica.committed(feature))).orElse(NodeReplies.NOT_HERE);
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
            return Unavailable.FAILED;
        }
    }
}
