package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.channel.Carrier;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.Courier;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.job.DueCommands;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Delivers channel messages from partitions that this node leads to the leaders of the receiving
 * partitions.
 *
 * @param groups finds the partitions
 * @param forwarding supplies the current {@link Forwarding} for each send
 */
record Messengers(HostedGroups groups, Supplier<Forwarding> forwarding, Clock clock) implements Carrier {
    /** Starts delivering the outgoing channel messages of {@code partition}. */
    void serve(PartitionVerticle partition) {
        List<Courier<?>> couriers = partition.settings().features().stream()
                .filter(ChannelFeature.class::isInstance)
                .<Courier<?>>map(feature -> courier((ChannelFeature<?>) feature))
                .toList();
        if (!couriers.isEmpty()) {
            partition.whenCommitted(here -> couriers.forEach(courier -> courier.look(here)));
            partition.schedule(
                    wakeups -> couriers.forEach(courier -> wakeups.add(DueCommands.PERIOD_NANOS, courier::retry)));
        }
    }

    private <S extends ChannelState> Courier<S> courier(ChannelFeature<S> feature) {
        return new Courier<>(feature, this::receivers, this, clock);
    }

    private List<Feature<?>> receivers() {
        return groups.all().stream()
                .<Feature<?>>flatMap(one -> one.settings().features().stream())
                .distinct()
                .toList();
    }

    @Override
    public <S> void carry(
            int partition, Feature<S> feature, List<Command<S>> messages, Consumer<List<Reply>> onReplies) {
        Optional<PartitionVerticle> target = groups.all().stream()
                .filter(one -> one.settings().number() == partition)
                .findFirst();
        if (target.isEmpty()) {
            onReplies.accept(List.of());
            return;
        }
        forwarding.get().deliver(feature, target.get(), messages, onReplies);
    }
}
