package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import java.util.Optional;
import java.util.function.Consumer;

/** Brings commands and plans to their partitions. Used on event loops. */
record Submissions(HostedGroups groups, Questions questions, Forwarding forwarding) {
    /** Submits a command, or says why it was not read. */
    <S> void submit(Feature<S> feature, Read<Verb.Intent<S>> read, Consumer<Reply> onReply) {
        if (read instanceof Read.Bad<Verb.Intent<S>> bad) {
            onReply.accept(Reply.of(bad.why()));
            return;
        }
        Verb.Intent<S> intent = groups.locate(feature, ((Read.Good<Verb.Intent<S>>) read).value());
        if (intent.spread().isPresent()
                && (groups.of(feature).size() > 1 || intent.command().isAlwaysPlanned())) {
            int first = groups.of(feature).get(0).settings().number();
            run(feature, intent.spread().get().apply(first), onReply);
        } else {
            deliver(feature, intent, onReply);
        }
    }

    /** Submits packed commands once their group admits them. Also called from a worker of the loop. */
    <S> void submitPacked(Feature<S> feature, PackedCommands<S> packed, SharedTable.Source edge, Runnable onDone) {
        var home = forwarding.callers().home();
        HostedGroup group = groups.home(feature);
        Runnable start = () -> new PackedCall<>(feature, packed, this).start(edge, home, () -> {
            group.admission().leave(packed.count());
            onDone.run();
        });
        if (packed.areSingle() && group.admission().enter(packed.count())) {
            // Single requests do not queue behind batches.
            start.run();
            return;
        }
        Runnable refuse = () -> PackedCall.refuse(packed, NodeReplies.full(), onDone);
        int bytes = packed.count() * packed.commandBytes();
        group.batches().add(new WaitingBatches.Batch(packed.count(), bytes, home, start, refuse));
    }

    /** Runs the steps of a plan. */
    <S> void run(Feature<S> feature, Plan<S> plan, Consumer<Reply> onReply) {
        new PlanRun<>(feature, this, Freshness.NEWEST, onReply).start(plan);
    }

    /** Asks one partition, or runs the steps of a plan that reads. */
    <S> void ask(Feature<S> feature, Verb.Asking<S> asking, Freshness freshness, Consumer<Reply> onReply) {
        if (asking instanceof Verb.Inquiry<S> inquiry) {
            questions.ask(feature, inquiry, freshness, onReply);
        } else {
            new PlanRun<>(feature, this, freshness, onReply).start((Plan<S>) asking);
        }
    }

    /** Has the command of an intent decided in the one partition of its route. */
    private <S> void deliver(Feature<S> feature, Verb.Intent<S> intent, Consumer<Reply> onReply) {
        Optional<PartitionVerticle> partition = groups.find(feature, intent.route());
        if (partition.isEmpty()) {
            onReply.accept(HostedGroup.unrouted(intent.route()));
            return;
        }
        Admission admission = groups.home(feature).admission();
        if (!admission.enter(1)) {
            onReply.accept(NodeReplies.full());
            return;
        }
        ReplyWay<Reply> leaving = forwarding.callers().home(reply -> {
            admission.leave(1);
            onReply.accept(reply);
        });
        Consumer<Reply> then = intent.route().isShared()
                ? reply -> leaving.attempt(() -> everywhere(feature, reply, leaving))
                : leaving;
        leaving.attempt(() -> forwarding.deliver(feature, partition.get(), intent.command(), then));
    }

    /** Reports a change of a shared table once all partitions have it. */
    private void everywhere(Feature<?> feature, Reply reply, Consumer<Reply> home) {
        if (reply.isAccepted()) {
            SharedChanges.align(
                    feature,
                    groups.of(feature),
                    forwarding,
                    questions,
                    isDone -> home.accept(isDone ? reply : Reply.of(Unavailable.UNDER_WAY)));
        } else {
            home.accept(reply);
        }
    }
}
