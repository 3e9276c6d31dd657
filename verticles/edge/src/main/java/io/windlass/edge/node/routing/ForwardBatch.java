package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The single commands that one turn of an event loop has for the leader of one partition. Used on that loop. */
final class ForwardBatch<S> {
    private static final int BYTES_MAX = 512 << 10;

    private final Feature<S> feature;
    private final List<Command<S>> commands = new ArrayList<>();
    private final List<Consumer<Reply>> receivers = new ArrayList<>();
    private int bytes;

    ForwardBatch(Feature<S> feature) {
        this.feature = feature;
    }

    /** Adds a command, unless it is of another feature or the batch is full. */
    @SuppressWarnings("unchecked") // The same feature has the same state.
    <T> boolean offer(Feature<T> owner, Command<T> command, Consumer<Reply> onReply) {
        if (!owner.equals(feature) || bytes >= BYTES_MAX) {
            return false;
        }
        commands.add((Command<S>) command);
        receivers.add(onReply);
        bytes += command.bytes();
        return true;
    }

    void send(Forwarding forwarding, PartitionVerticle partition) {
        forwarding.deliver(feature, partition, commands, replies -> {
            for (int i = 0; i < replies.size(); i++) {
                try {
                    receivers.get(i).accept(replies.get(i));
                } catch (RuntimeException | Error bug) {
                    InternalErrors.ROUTING.add(bug);
                }
            }
        });
    }
}
