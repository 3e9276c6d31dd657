package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.spi.queue.Broker;
import java.util.Optional;

/**
 * Consecutive messages.
 *
 * @param deliveries how often they were handed out before
 * @param isNew whether they are new to the group
 */
public record Portion(String topic, TopicPartition.Id lane, long from, long to, int deliveries, boolean isNew) {
    /** Its lane. The mirror of a topic in Kafka has no row for it before the first delivery. */
    public Optional<TopicPartition> find(Topics state, Group.Id group) {
        Broker.NamedPartition name = new Broker.NamedPartition(topic, lane.partition());
        return state.lane(lane)
                .or(() -> state.lane(group.tenant(), name))
                .filter(found -> found.id().equals(lane));
    }
}
