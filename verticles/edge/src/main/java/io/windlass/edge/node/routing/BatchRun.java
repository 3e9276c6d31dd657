package io.windlass.edge.node.routing;

import io.windlass.base.check.Invariant;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.BatchFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Executes a batch of commands with one request and one reply message per partition.
 *
 * @param feature the feature that owns the commands
 * @param group the partitions of its group
 */
record BatchRun<S>(Feature<S> feature, HostedGroup group, Forwarding forwarding) {
    /** The items that have a guard or a plan, by index. Plans run only in a group of several partitions. */
    private static <S> SortedMap<Integer, Verb.Intent<S>> planned(List<Read<Verb.Intent<S>>> intents, int partitions) {
        SortedMap<Integer, Verb.Intent<S>> planned = new TreeMap<>();
        for (int i = 0; i < intents.size(); i++) {
            if (intents.get(i) instanceof Read.Good<Verb.Intent<S>> good
                    && (good.value().guard().isPresent()
                            || (partitions > 1 && good.value().spread().isPresent()))) {
                planned.put(i, good.value());
            }
        }
        return planned;
    }

    /** Runs the feature's steps for the items that have a plan, then submits all that are left. */
    void start(
            List<Read<Verb.Intent<S>>> intents,
            Submissions submissions,
            Mailbox<Runnable> home,
            Consumer<List<Reply>> onReplies) {
        SortedMap<Integer, Verb.Intent<S>> planned = planned(intents, group.founded());
        if (planned.isEmpty()) {
            submit(intents, home, onReplies);
            return;
        }
        Map<Integer, Reply> refused = new HashMap<>();
        if (!(feature instanceof BatchFeature<S> batches)) {
            throw new Invariant("the items of a batch have plans, and their feature runs none");
        }
        Plan<S> plan = batches.beforeBatch(
                planned,
                group.partitions().get(0).settings().number(),
                (answer, item) -> refused.put(item, Reply.of(answer)));
        Consumer<List<Reply>> merge = replies -> {
            Iterator<Reply> rest = replies.iterator();
            onReplies.accept(IntStream.range(0, intents.size())
                    .mapToObj(i -> refused.containsKey(i) ? refused.get(i) : rest.next())
                    .toList());
        };
        Consumer<Reply> then = reply -> {
            if (reply.isAccepted()) {
                submit(
                        IntStream.range(0, intents.size())
                                .filter(i -> !refused.containsKey(i))
                                .mapToObj(intents::get)
                                .toList(),
                        home,
                        merge);
            } else {
                onReplies.accept(NodeReplies.repeated(intents.size(), reply));
            }
        };
        home.put(() -> submissions.run(feature, plan, then));
    }

    /** Submits the commands; {@code onReplies} is called on the caller's loop. */
    private void submit(List<Read<Verb.Intent<S>>> intents, Mailbox<Runnable> home, Consumer<List<Reply>> onReplies) {
        SplitByPartition<Verb.Intent<S>> shares = new SplitByPartition<>(group, intents.size());
        int first = group.partitions().get(0).settings().number();
        intents.forEach(read -> shares.add(read.then(one -> Read.good(one.in(group.founded(), first)))));
        shares.send(home, share -> send(share, home), onReplies);
    }

    private void send(SplitByPartition.Share<Verb.Intent<S>> share, Mailbox<Runnable> home) {
        List<Command<S>> list = new ArrayList<>(share.items().size());
        for (Verb.Intent<S> intent : share.items()) {
            Invariant.hold(
                    intent.route().target() != Route.Target.LOWEST
                            && !intent.route().isShared(),
                    "a command of a batch goes where its ids or its index say");
            list.add(intent.command());
        }
        ListedCommands<S> commands = new ListedCommands<>(feature, forwarding.codecs(), list);
        Runnable onDone = () -> share.onReplies().accept(commands.replies());
        PartitionVerticle partition = group.partitions().get(share.partition());
        new CommandDelivery(partition, forwarding.peers(), commands, home, onDone).start();
    }
}
