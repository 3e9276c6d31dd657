package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.spi.queue.Broker;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies one delivery of a message: {@code orders-2-17-1}. It is valid within a group until the
 * message is redelivered.
 */
public record Receipt(String topic, int partition, long offset, int delivery) {
    private static final Pattern FORM =
            Pattern.compile("^([a-zA-Z0-9._-]{1,249})-([0-9]{1,3})-([0-9]{1,18})-([0-9]{1,2})$");

    public static Optional<Receipt> of(String words) {
        Matcher parts = FORM.matcher(words);
        return parts.matches()
                ? Optional.of(new Receipt(
                        parts.group(1),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        Integer.parseInt(parts.group(4))))
                : Optional.empty();
    }

    public String words() {
        return topic + "-" + partition + "-" + offset + "-" + delivery;
    }

    /** The id of the message's row in {@code group}, if its topic exists. */
    public Optional<Delivery.Id> id(Topics state, Group.Id group) {
        return state.topics
                .find(new Topic.Id(group.tenant(), topic))
                .map(found -> new Delivery.Id(group.code(), found.number(), partition, offset));
    }

    /** The row in which {@code group} has this delivery open, if it still has. */
    public Optional<Delivery> row(Topics state, Group.Id group) {
        return id(state, group)
                .flatMap(state.deliveries.open::find)
                .filter(row -> row.attempt().number() == delivery);
    }

    /** The same in a lane with {@link Spans}. */
    public Optional<Span> span(Topics state, Group.Id group) {
        return id(state, group).flatMap(id -> state.readers.spans.find(id, delivery));
    }

    public Broker.NamedPartition lane() {
        return new Broker.NamedPartition(topic, partition);
    }
}
