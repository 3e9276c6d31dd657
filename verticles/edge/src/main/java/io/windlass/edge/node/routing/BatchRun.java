package io.windlass.edge.node.routing;

import io.windlass.base.check.Invariant;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Executes a batch of commands with one request and one reply message per partition.
 *
 * @param feature the feature that owns the commands
 * @param partitions the partitions of its group
 */
record BatchRun<S>(Feature<S> feature, List<PartitionVerticle> partitions, Forwarding forwarding) {
    /** Submits the commands; {@code onReplies} is called on the caller's loop. */
    void start(
            List<Read<Verb.Intent<S>>> intents,
            Mailbox<Runnable> home,
            Consumer<List<Reply>> onReplies) {
        SplitByPartition<Verb.Intent<S>> shares =
                new SplitByPartition<>(partitions.size(), intents.size());
        int first = partitions.get(0).settings().number();
        intents.forEach(
                read -> shares.add(read.then(one -> Read.good(one.in(partitions.size(), first)))));
        shares.send(home, share -> send(share, home), onReplies);
    }

    private void send(SplitByPartition.Share<Verb.Intent<S>> share, Mailbox<Runnable> home) {
        List<Command<S>> list = new ArrayList<>(share.items().size());
        for (Verb.Intent<S> intent : share.items()) {
            Invariant.hold(
                    intent.route().target() == Route.Target.IDS,
                    "a command of a batch goes where its ids live");
            list.add(intent.command());
        }
        ListedCommands<S> commands = new ListedCommands<>(feature, forwarding.codecs(), list);
        Runnable onDone = () -> share.onReplies().accept(commands.replies());
        PartitionVerticle partition = partitions.get(share.partition());
        new CommandDelivery(partition, forwarding.peers(), commands, home, onDone).start();
    }
}
