package io.windlass.kernel.channel;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.MessageType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Sends the committed messages of one feature of a partition while this node leads the partition:
 * one batch at a time to each receiver. Messages are resent after a leader change or a timeout.
 * Used on the partition's loop.
 *
 * @param <S> the state of the sending feature
 */
public final class Courier<S extends ChannelState> {
    private static final int BATCH_MAX = 4_096;
    private static final int BATCH_BYTES = 1 << 20;
    static final long PATIENCE_NANOS = 15_000_000_000L;
    static final long PAUSE_NANOS = 50_000_000;

    private final ChannelFeature<S> feature;
    private final Supplier<List<Feature<?>>> features;
    private final Carrier carrier;
    private final Clock clock;
    private final Optional<RunCourier<S>> runs;
    private final Map<Integer, Way> ways = new HashMap<>();

    /** The delivery state for one receiver. */
    private static final class Way {
        private long taken;
        private long batch;
        private boolean isBusy;
        private boolean isConfirming;
        private long restsUntil;
    }

    /**
     * A courier that has sent nothing.
     *
     * @param feature whose messages it sends
     * @param features the features that can receive now; messages for others wait
     */
    public Courier(ChannelFeature<S> feature, Supplier<List<Feature<?>>> features, Carrier carrier, Clock clock) {
        this.feature = feature;
        this.features = features;
        this.carrier = carrier;
        this.clock = clock;
        this.runs = feature instanceof RunFeature<S> withRuns
                ? Optional.of(new RunCourier<>(withRuns, carrier, clock))
                : Optional.empty();
    }

    /** Resends what has failed or timed out, as long as anything is undelivered. A task of the leader's timer. */
    public void retry(Partition partition, Supplier<Deadlines> deadlines) {
        look(partition);
        partition.tick();
        if (!partition.committed(feature).channels().waiting().isEmpty()
                || runs.filter(RunCourier::isWaiting).isPresent()) {
            deadlines.get().again();
        }
    }

    /** Sends pending messages. Called on the leader after each commit. */
    public void look(Partition partition) {
        runs.ifPresent(courier -> courier.look(partition));
        long now = clock.monotonicNanos();
        for (ChannelPeer peer : partition.committed(feature).channels().waiting()) {
            Way way = ways.computeIfAbsent(peer.address(), address -> new Way());
            way.taken = Math.max(way.taken, peer.confirmed());
            confirm(partition, peer, way);
            if (peer.sent() > way.taken && (!way.isBusy || now - way.restsUntil >= 0)) {
                receiver(ChannelAddress.system(peer.address()))
                        .ifPresent(receiver -> send(partition, receiver, peer, way, now));
            }
        }
    }

    private void confirm(Partition partition, ChannelPeer peer, Way way) {
        if (way.taken > peer.confirmed() && !way.isConfirming) {
            way.isConfirming = true;
            partition.submit(
                    feature,
                    new Confirm<>(ChannelAddress.system(feature), peer.address(), way.taken),
                    reply -> way.isConfirming = false);
        }
    }

    private <T> void send(Partition partition, Feature<T> receiver, ChannelPeer peer, Way way, long now) {
        way.isBusy = true;
        way.restsUntil = now + PATIENCE_NANOS;
        way.batch++;
        long before = way.taken;
        List<Command<T>> messages = batch(partition.committed(feature).channels(), receiver, peer, before);
        long last = before + messages.size();
        long batch = way.batch;
        carrier.carry(ChannelAddress.partition(peer.address()), receiver, messages, replies -> {
            int count = taken(replies);
            way.taken = Math.max(way.taken, before + count);
            if (batch == way.batch) {
                way.isBusy = before + count < last;
                way.restsUntil = clock.monotonicNanos() + PAUSE_NANOS;
            }
            look(partition);
            partition.tick();
        });
    }

    /** The number of leading messages that have an outcome. */
    private static int taken(List<Reply> replies) {
        int count = 0;
        while (count < replies.size() && !(replies.get(count).answer() instanceof Unavailable)) {
            count++;
        }
        return count;
    }

    /** The messages after number {@code before}, up to the size of one delivery. */
    private static <T> List<Command<T>> batch(Channels channels, Feature<T> receiver, ChannelPeer peer, long before) {
        long last = Math.min(peer.sent(), before + BATCH_MAX);
        List<MessageType<Command<T>>> types = receiver.commands();
        List<Command<T>> messages = new ArrayList<>((int) (last - before));
        int bytes = 0;
        for (long number = before + 1; number <= last && bytes < BATCH_BYTES; number++) {
            byte[] message = channels.message(peer.address(), number);
            bytes += message.length;
            messages.add(read(types, message));
        }
        return messages;
    }

    private Optional<Feature<?>> receiver(int system) {
        return features.get().stream()
                .filter(one -> ChannelAddress.system(one) == system)
                .findFirst();
    }

    private static <T> Command<T> read(List<MessageType<Command<T>>> types, byte[] message) {
        Source source = new Source(message);
        int number = source.u16();
        for (MessageType<Command<T>> type : types) {
            if (type.number() == number && type.version() == 1) {
                return type.read(source);
            }
        }
        throw new Invariant("a message is no command of its receiver");
    }
}
