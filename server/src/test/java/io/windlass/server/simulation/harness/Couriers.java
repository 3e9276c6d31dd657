package io.windlass.server.simulation.harness;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Carrier;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.Courier;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.job.JobRunner;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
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
        List<Consumer<Partition>> couriers = features.stream()
                .filter(ChannelFeature.class::isInstance)
                .map(feature -> courier((ChannelFeature<?>) feature, clock))
                .toList();
        List<JobRunner<?>> jobs = new ArrayList<>();
        features.forEach(feature -> jobs.add(new JobRunner<>(feature, clock, refusal -> {})));
        life.whenCommitted(here -> {
            jobs.forEach(runner -> runner.poll(here));
            couriers.forEach(courier -> courier.accept(here));
            features.forEach(feature -> submitDue(here, feature, clock.epochNanos()));
        });
    }

    private static <S> void submitDue(Partition partition, Feature<S> feature, long now) {
        List<Command<S>> due = new ArrayList<>();
        partition.ask(
                feature,
                (rows, newest) -> {
                    due.addAll(feature.read(rows, () -> feature.due(rows, now)));
                    return new Finding.Found<>(Answer.done(out -> {}));
                },
                done -> due.forEach(command -> partition.submit(feature, command, reply -> {})));
    }

    private <S extends ChannelState> Consumer<Partition> courier(ChannelFeature<S> feature, Clock clock) {
        return new Courier<>(feature, () -> features, this, clock)::look;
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
        if (!deciders.get(partition - 1).post(task)) {
            onReplies.accept(List.of());
        }
    }
}
