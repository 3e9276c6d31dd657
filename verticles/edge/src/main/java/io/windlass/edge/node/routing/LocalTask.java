package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.KnownLeader;
import io.windlass.edge.node.hosting.PartitionTask;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Partition;

/**
 * Submits commands on their partition's loop. Leadership is rechecked there, where it is certain,
 * so that commands do not wait on a follower.
 */
final class LocalTask implements PartitionTask {
    private final KnownLeader leadership;
    private final OpenCommands commands;
    private final Runnable done;
    private boolean isDone;

    private LocalTask(KnownLeader leadership, OpenCommands commands, Runnable done) {
        this.leadership = leadership;
        this.commands = commands;
        this.done = done;
    }

    /**
     * Sends commands to a partition.
     *
     * @param done called once when all of them have answers, on the loop of the partition; at once
     *     if the partition is full
     */
    static void send(PartitionVerticle partition, OpenCommands commands, Runnable done) {
        LocalTask errand = new LocalTask(partition.leadership(), commands, done);
        errand.attempt(() -> {
            if (!partition.send(errand)) {
                Shed.COMMANDS.add();
                errand.end(partition.hasEnded() ? Unavailable.SPLITTING : NodeReplies.FULL);
            }
        });
    }

    @Override
    public void run(Partition partition) {
        if (!leadership.isHere()) {
            end(NodeReplies.NOT_HERE);
            return;
        }
        attempt(() -> commands.submit(partition, this::end));
    }

    private void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
            end(Unavailable.FAILED);
        }
    }

    @Override
    public int bytes() {
        return commands.bytes();
    }

    @Override
    public boolean isUrgent() {
        return commands.isUrgent();
    }

    private void end(Unavailable answer) {
        if (!isDone) {
            commands.answer(answer);
            end();
        }
    }

    /** Completes only once, because replies may still arrive after an exception. */
    private void end() {
        if (!isDone) {
            isDone = true;
            done.run();
        }
    }
}
