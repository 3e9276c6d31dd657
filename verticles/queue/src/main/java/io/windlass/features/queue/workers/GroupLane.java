package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Epochs;
import io.windlass.features.queue.state.OpenLane;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.spi.queue.Broker;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A lane as one group has it.
 *
 * @param partitions the number that its topic has
 */
record GroupLane(
        String topic, TopicPartition partition, Progress progress, OpenLane open, Epochs epochs, int partitions) {
    static Optional<GroupLane> find(Topics rows, Group.Id group, Broker.NamedPartition name) {
        return rows.lane(group.tenant(), name).map(partition -> {
            Progress progress = rows.readers.progress(group, partition);
            Topic topic = rows.topics.get(new Topic.Id(group.tenant(), name.topic()));
            return new GroupLane(
                    name.topic(),
                    partition,
                    progress,
                    rows.deliveries.open.lane(progress.id()),
                    Epochs.of(rows, partition),
                    topic.terms().partitions());
        });
    }

    Progress.Id id() {
        return progress.id();
    }

    LongStream ready(Worker worker) {
        KeyFence fence = worker.fence(topic);
        return open.ready(
                share(worker),
                worker.holder(),
                partition.start(),
                one -> fence.admits(one.hash(), epoch(one.offset())));
    }

    int epoch(long offset) {
        return epochs.at(offset, partitions);
    }

    boolean admitsNew(Worker worker) {
        return open.admitsNew(share(worker), partition.start());
    }

    /** A member that polls ahead does not wait for its own messages. */
    private Sharing share(Worker worker) {
        boolean isAhead = worker.pollsAhead()
                && worker.share() == Sharing.PARTITIONS
                && open.isOutWith(worker.holder(), partition.start());
        return isAhead ? Sharing.MESSAGES : worker.share();
    }
}
