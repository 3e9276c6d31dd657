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
import io.windlass.kernel.rule.MessageType;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Brings commands and plans to their partitions. Used on event loops. */
record Submissions(HostedGroups groups, Questions questions, Forwarding forwarding) {
    /** Submits a command, or says why it was not read. */
    <S> void submit(Feature<S> feature, Read<Verb.Intent<S>> read, Consumer<Reply> onReply) {
        if (read instanceof Read.Bad<Verb.Intent<S>> bad) {
            onReply.accept(Reply.of(bad.why()));
            return;
        }
        Verb.Intent<S> asked = ((Read.Good<Verb.Intent<S>>) read).value();
        if (asked.guard().isPresent()) {
            Plan<S> guard = asked.guard().get();
            run(
                    feature,
                    partitions -> guard.begin(partitions).then(() -> Plan.submit(asked.guardedBy(Optional.empty()))),
                    onReply);
            return;
        }

        Verb.Intent<S> intent = groups.locate(feature, asked);
        if (intent.spread().isPresent()
                && (groups.of(feature).size() > 1 || intent.command().isAlwaysPlanned())) {
            int first = groups.of(feature).get(0).settings().number();
            run(feature, intent.spread().get().apply(first), onReply);
        } else {
            deliver(feature, intent, onReply);
        }
    }

    /**
     * Submits independent commands, if their group admits them all. Also called from a worker of the loop.
     *
     * @param mayWait whether they wait for room like a packed batch; the caller must send nothing that could overtake
     */
    <S> void submitAll(
            Feature<S> feature, List<Read<Verb.Intent<S>>> intents, boolean mayWait, Consumer<List<Reply>> onReplies) {
        int count = intents.size();
        var home = forwarding.callers().home();
        HostedGroup group = groups.home(feature);
        Consumer<List<Reply>> leaving = replies -> {
            group.admission().leave(count);
            onReplies.accept(replies);
        };
        ReplyWay<List<Reply>> way = forwarding.callers().home(leaving, NodeReplies.failed(count));
        Runnable start =
                () -> way.attempt(() -> new BatchRun<>(feature, group, forwarding).start(intents, this, home, way));
        Runnable refuse = () -> onReplies.accept(NodeReplies.full(count));
        boolean areUrgent = intents.stream().allMatch(Submissions::isUrgent);
        if (mayWait
                ? group.batches().enter(count, areUrgent)
                : group.admission().enter(count, areUrgent)) {
            start.run();
        } else if (mayWait && !group.admission().isSmall(count)) {
            int bytes = intents.stream().mapToInt(Submissions::bytes).sum();
            group.batches().add(new WaitingBatches.Batch(count, bytes, home, start, refuse));
        } else {
            home.put(refuse);
        }
    }

    private static <S> int bytes(Read<Verb.Intent<S>> read) {
        return read instanceof Read.Good<Verb.Intent<S>> good
                ? good.value().command().bytes()
                : 0;
    }

    private static <S> boolean isUrgent(Read<Verb.Intent<S>> read) {
        return read instanceof Read.Good<Verb.Intent<S>> good
                && good.value().command().isUrgent();
    }

    /** Submits packed commands once their group admits them. Also called from a worker of the loop. */
    <S> void submitPacked(
            Feature<S> feature,
            PackedCommands<S> packed,
            SharedTable.Source edge,
            BooleanSupplier hasLeft,
            Runnable onDone) {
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
        Runnable admitted = () -> {
            if (hasLeft.getAsBoolean()) {
                group.admission().leave(packed.count());
                refuse.run();
            } else {
                start.run();
            }
        };
        group.batches().add(new WaitingBatches.Batch(packed.count(), bytes, home, admitted, refuse));
    }

    /** Runs the steps of a plan. */
    <S> void run(Feature<S> feature, Plan<S> plan, Consumer<Reply> onReply) {
        new PlanRun<>(feature, this, Freshness.NEWEST, () -> false, onReply).start(plan);
    }

    /** Asks one partition, or runs the steps of a plan. Reads of the log are dropped once the client has left. */
    <S> void ask(
            Feature<S> feature,
            Verb.Asking<S> asking,
            Freshness freshness,
            BooleanSupplier hasLeft,
            Consumer<Reply> onReply) {
        if (asking instanceof Verb.Inquiry<S> inquiry) {
            var question = new DroppableQuestion<>(inquiry.question(), hasLeft);
            questions.ask(feature, new Verb.Inquiry<>(inquiry.route(), question), freshness, onReply);
        } else {
            new PlanRun<>(feature, this, freshness, hasLeft, onReply).start((Plan<S>) asking);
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
        if (!admission.enter(1, intent.command().isUrgent())) {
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

    /** Defers or refuses a request, and returns true, if its group is not served yet. */
    boolean isFounding(Feature<?> feature, Runnable again, Consumer<Reply> refusal) {
        if (groups.isServed(feature.group())) {
            return false;
        }
        // Creating a group needs every node, and an older one may not know the group.
        if (forwarding.peers().lacks(MessageType.firstFormat(feature.events()))) {
            forwarding.callers().home().put(() -> refusal.accept(NodeReplies.tooNew()));
            return true;
        }
        Runnable late = () -> refusal.accept(groups.starting(feature));
        return groups.isFounding(feature, forwarding.callers().home(), again, late);
    }
}
