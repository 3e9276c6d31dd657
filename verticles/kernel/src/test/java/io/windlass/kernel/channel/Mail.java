package io.windlass.kernel.channel;

import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The messages that a feature has sent, read off its committed rows. */
public final class Mail {
    private Mail() {}

    /** The feature's pending messages to itself, in order, followed by their acknowledgements. */
    public static <S> List<Command<S>> of(Feature<S> feature, S committed) {
        List<Command<S>> messages = new ArrayList<>(to(feature, committed));
        messages.addAll(taken(feature, committed, feature));
        return messages;
    }

    /** The pending messages for {@code receiver}, in order. */
    public static <R> List<Command<R>> to(Feature<R> receiver, Object committed) {
        return to(ChannelAddress.system(receiver), committed).stream()
                .map(message -> read(receiver, message))
                .toList();
    }

    /**
     * The encoded pending messages for the feature whose numbers have {@code system} as high byte.
     */
    public static List<byte[]> to(int system, Object committed) {
        List<byte[]> messages = new ArrayList<>();
        if (committed instanceof ChannelState state) {
            Channels channels = state.channels();
            for (ChannelPeer peer : waiting(channels, system)) {
                for (long number = peer.confirmed() + 1; number <= peer.sent(); number++) {
                    messages.add(channels.message(peer.address(), number));
                }
            }
        }
        return messages;
    }

    /**
     * The commands that tell {@code sender} that {@code receiver} has taken all pending messages.
     */
    @SuppressWarnings("unchecked")
    public static <S> List<Command<S>> taken(Feature<S> sender, S committed, Feature<?> receiver) {
        return committed instanceof ChannelState state
                ? waiting(state.channels(), ChannelAddress.system(receiver)).stream()
                        .map(peer ->
                                (Command<S>) new Confirm<>(ChannelAddress.system(sender), peer.address(), peer.sent()))
                        .toList()
                : List.of();
    }

    /**
     * Delivers the pending messages for a partition to {@code receiver} and acknowledges them to
     * {@code sender}; false if there were none.
     */
    public static <S extends ChannelState> boolean carry(
            Feature<S> feature,
            S committed,
            int partition,
            Consumer<Command<S>> sender,
            Consumer<Command<S>> receiver) {
        int system = ChannelAddress.system(feature);
        int to = ChannelAddress.of(partition, system);
        Channels channels = committed.channels();
        for (ChannelPeer peer : channels.waiting()) {
            if (peer.address() == to) {
                for (long number = peer.confirmed() + 1; number <= peer.sent(); number++) {
                    receiver.accept(read(feature, channels.message(to, number)));
                }
                sender.accept(new Confirm<>(system, to, peer.sent()));
                return true;
            }
        }
        return false;
    }

    /** The committed steps that the partition {@code to} has not taken, each as a command. */
    @SuppressWarnings("unchecked")
    public static <S> List<Command<S>> steps(Feature<S> feature, S committed, LoggedEvents<S> log, S receiver, int to) {
        List<Command<S>> steps = new ArrayList<>();
        if (feature instanceof RunFeature<?> any) {
            RunFeature<ChannelState> runs = (RunFeature<ChannelState>) any;
            long taken =
                    runs.runPeers((ChannelState) receiver).received(log.newest().partition());
            for (long last = runs.runPeers((ChannelState) committed).sent(to); last > taken; ) {
                Run run = new StepsInLog<S>(last, taken, read -> {}).read(log).apply(committed);
                for (int step = run.count() - 1; step >= 0; step--) {
                    steps.add((Command<S>) runs.taking(run.only(step)));
                }
                last = run.previous(0);
            }
        }
        Collections.reverse(steps);
        return steps;
    }

    private static List<ChannelPeer> waiting(Channels channels, int system) {
        return channels.waiting().stream()
                .filter(peer -> ChannelAddress.system(peer.address()) == system)
                .toList();
    }

    private static <R> Command<R> read(Feature<R> receiver, byte[] message) {
        Source source = new Source(message);
        int number = source.u16();
        return receiver.commands().stream()
                .filter(type -> type.number() == number)
                .findFirst()
                .orElseThrow()
                .read(source);
    }
}
