package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.packed.IncomingRun;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.ReadCommand;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.partition.upkeep.SpaceGuard;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.Command;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Admits commands to the inbox, or answers them at once. */
record Intake(
        Inbox inbox,
        SpaceGuard room,
        FeatureStates hosts,
        Callbacks callbacks,
        Clock clock,
        PartitionObserver observer) {
    /** Senders treat it as an election and try again, since the raise usually takes a moment. */
    private static final Unavailable TOO_OLD = new Unavailable(
            Reason.NO_LEADER,
            "the cluster writes a format that this version only reads: start all nodes on this version");

    <S> void submit(Feature<S> feature, Command<S> command, Consumer<Reply> onReply, Phase phase) {
        Hosted<S> hosted = hosts.of(feature);
        WaitingCommand<S> one = new WaitingCommand<>(
                hosted, command, callbacks.safe(onReply), clock.monotonicNanos(), true, inbox.postponed());
        Optional<Answer> lasting = phase == Phase.LEADING && command instanceof ReadCommand<S> read
                ? read.readLasting(hosted.committed())
                : Optional.empty();
        if (lasting.isPresent()) {
            one.onReply().accept(Reply.of(lasting.get()));
            return;
        }
        Optional<String> full = room.refusal(hosted, command, hasRows(phase));
        if (!(command instanceof RunCommand<S> steps)) {
            admit(feature, one, full, phase);
            return;
        }
        IncomingRun<S> run = new IncomingRun<>(steps);
        Runnable reply = () -> one.onReply().accept(Reply.of(run.answer(hosted.committed())));
        if (run.count() > 0) {
            int[] all = IntStream.range(0, run.count()).toArray();
            admit(feature, new PackedRun<>(hosted, run, all, callbacks, reply, one.since()), full, phase);
        } else if (phase == Phase.LEADING) {
            reply.run();
        } else {
            one.refuse(new Unavailable(Reason.NO_LEADER, "this node does not lead the partition"));
        }
    }

    <S> void submit(Feature<S> feature, PackedCommands<S> packed, int[] places, Runnable onDone, Phase phase) {
        Hosted<S> hosted = hosts.of(feature);
        Optional<String> full = room.refusal(hosted, packed, places, hasRows(phase));
        int[] admitted = places;
        if (full.isPresent() && packed.areIndependent()) {
            admitted = IntStream.of(places)
                    .filter(place -> admitOrAnswer(hosted, packed, place, phase))
                    .toArray();
            full = Optional.empty();
        }
        if (admitted.length == 0) {
            callbacks.<Runnable>safe(Runnable::run).accept(onDone);
        } else {
            PackedRun<S> run = new PackedRun<>(hosted, packed, admitted, callbacks, onDone, clock.monotonicNanos());
            if (packed.hasClaims()) {
                run.claimIn(hosts.of(new IdempotencyFeature(feature.group())));
            }
            admit(feature, run, full, phase);
        }
    }

    private <S> boolean admitOrAnswer(Hosted<S> hosted, PackedCommands<S> packed, int place, Phase phase) {
        Optional<String> full = room.refusal(hosted, packed, new int[] {place}, hasRows(phase));
        full.ifPresent(why -> packed.answered(place, new Unavailable(Reason.STORAGE_FULL, why), false));
        return full.isEmpty();
    }

    private void admit(Feature<?> feature, InboxItem entry, Optional<String> full, Phase phase) {
        if (phase == Phase.STOPPED) {
            entry.refuse(new Unavailable(Reason.NO_LEADER, "the partition has stopped"));
        } else if (observer.clusterFormat() < FormatFeature.OLDEST_WRITTEN && !(feature instanceof FormatFeature)) {
            entry.refuse(TOO_OLD);
        } else if (full.isPresent()) {
            entry.refuse(new Unavailable(Reason.STORAGE_FULL, full.get()));
        } else {
            inbox.add(entry);
        }
    }

    private static boolean hasRows(Phase phase) {
        return phase == Phase.LEADING || phase == Phase.FOLLOWING;
    }
}
