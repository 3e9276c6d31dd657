package io.windlass.server.simulation.harness;

import io.windlass.kernel.channel.Carrier;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.Courier;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.job.DueCommands;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.function.Consumer;

/**
 * Serves a partition while this process leads it: delivers its channel messages and submits its due
 * commands.
 *
 * @param life the partition
 * @param features of every partition
 * @param deciders where each partition is decided
 */
record Couriers(Life life, List<Feature<?>> features, List<? extends Alignment.Post> deciders, Lending lending)
        implements Carrier {
    /** Starts checking the partition after each commit. */
    void begin(Clock clock) {
        List<Courier<?>> couriers = features.stream()
                .filter(ChannelFeature.class::isInstance)
                .<Courier<?>>map(feature -> courier((ChannelFeature<?>) feature, clock))
                .toList();
        Wakeups wakeups = life.whenCommitted(clock, here -> couriers.forEach(courier -> courier.look(here)));
        couriers.forEach(courier -> wakeups.add(DueCommands.PERIOD_NANOS, courier::retry));
        var _ = new DueCommands(features, wakeups, clock);
    }

    private <S extends ChannelState> Courier<S> courier(ChannelFeature<S> feature, Clock clock) {
        return new Courier<>(feature, () -> features, this, clock);
    }

    @Override
    public <S> void carry(
            int partition, Feature<S> feature, List<Command<S>> messages, Consumer<List<Reply>> onReplies) {
        Reply[] replies = new Reply[messages.size()];
        int[] open = {messages.size()};
        Consumer<Partition> task = there -> {
            for (int i = 0; i < replies.length; i++) {
                int index = i;
                there.submit(feature, messages.get(i), reply -> {
                    replies[index] = reply;
                    open[0]--;
                    if (open[0] == 0) {
                        life.post(here -> onReplies.accept(lending.delivered(List.of(replies))));
                    }
                });
            }
        };
        int own = life.ledger().partition();
        Violation.unless(
                Lineage.generation(partition) == Lineage.generation(own),
                () -> "split: partition " + own + " writes to " + partition);
        Alignment.Post receiver = deciders.get(Lineage.index(partition));
        lending.carry(
                () -> {
                    if (!receiver.post(task)) {
                        onReplies.accept(List.of());
                    }
                },
                () -> receiver.post(there -> messages.forEach(message -> there.submit(feature, message, reply -> {}))),
                () -> life.post(here -> onReplies.accept(List.of())));
    }
}
