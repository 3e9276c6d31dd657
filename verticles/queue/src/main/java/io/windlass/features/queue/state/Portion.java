package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Consecutive messages.
 *
 * @param deliveries how often they were handed out before
 * @param isNew whether they are new to the group
 */
public record Portion(String topic, TopicPartition.Id lane, long from, long to, int deliveries, boolean isNew) {
    /** Its lane. The mirror of a topic in Kafka has no row for it before the first delivery. */
    public Optional<TopicPartition> find(Topics state, Group.Id group) {
        return state.lane(lane)
                .or(() -> state.lane(group.tenant(), name()))
                .filter(found -> found.id().equals(lane));
    }

    public Broker.NamedPartition name() {
        return new Broker.NamedPartition(topic, lane.partition());
    }

    public long count() {
        return to - from;
    }

    public LongStream offsets() {
        return LongStream.range(from, to);
    }

    public Portion between(long first, long end) {
        return new Portion(topic, lane, first, end, deliveries, isNew);
    }

    /** Adds this portion to a list, as a part of the last one if it continues that. */
    public void appendTo(List<Portion> all) {
        int last = all.size() - 1;
        if (last >= 0 && all.get(last).equals(between(all.get(last).from, from))) {
            all.set(last, between(all.get(last).from, to));
        } else {
            all.add(this);
        }
    }
}
