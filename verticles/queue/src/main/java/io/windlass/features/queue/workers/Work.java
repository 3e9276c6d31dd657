package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.stream.Stream;

/**
 * The work that a log has for a member.
 *
 * @param preparations commands that make further messages ready, and go before a {@link Claim}
 * @param lanes those with messages for the member, the most urgent first
 */
public record Work(List<QueueCommand> preparations, List<Lane> lanes) {
    /**
     * A lane whose new messages are {@code [next, end)}.
     *
     * @param hasReady whether it also has open messages for the member
     * @param isKnown whether the group has a progress there
     */
    public record Lane(String topic, TopicPartition.Id id, long next, long end, boolean hasReady, boolean isKnown) {
        public Broker.NamedPartition name() {
            return new Broker.NamedPartition(topic, id.partition());
        }

        public Lane until(long otherEnd) {
            return new Lane(topic, id, next, otherEnd, hasReady, isKnown);
        }

        public boolean hasMessages() {
            return hasReady || next < end;
        }

        public Portion portion(long from, long to) {
            return new Portion(topic, id, from, to, 0, /* isNew= */ true);
        }
    }

    public boolean isEmpty() {
        return preparations.isEmpty() && lanes.isEmpty();
    }

    Work and(QueueCommand preparation) {
        return new Work(
                Stream.concat(preparations.stream(), Stream.of(preparation)).toList(), lanes);
    }
}
