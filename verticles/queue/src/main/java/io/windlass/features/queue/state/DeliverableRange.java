package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A range of deliverable messages.
 *
 * @param span their previous delivery; empty if they are new to the group
 */
public record DeliverableRange(String topic, TopicPartition.Id lane, long from, long to, Optional<Span> span) {
    /** Redeliveries first, the one that was due first at the head; then new messages. */
    public static final Comparator<DeliverableRange> BY_DUE_TIME =
            Comparator.comparingLong(one -> one.span.map(Span::visibleAtNanos).orElse(Long.MAX_VALUE));

    /** The messages below {@code end} that a group can be given of one lane. */
    public static List<DeliverableRange> of(String topic, Progress progress, long end, long nowNanos) {
        List<DeliverableRange> all = new ArrayList<>();
        TopicPartition.Id lane = progress.id().lane();
        for (Span span : progress.spans()) {
            if (span.isVisible(nowNanos)) {
                all.add(new DeliverableRange(topic, lane, span.from(), span.to(), Optional.of(span)));
            }
        }
        if (progress.next() < end && progress.room() > 0) {
            all.add(new DeliverableRange(topic, lane, progress.next(), end, Optional.empty()));
        }
        return all;
    }

    /** The ranges lane by lane, as the lanes first appear, and within each in the order of offsets. */
    public static List<DeliverableRange> inOrder(List<DeliverableRange> all) {
        Map<TopicPartition.Id, Integer> ranks = new HashMap<>();
        all.forEach(one -> ranks.putIfAbsent(one.lane, ranks.size()));
        return all.stream()
                .sorted(Comparator.comparing((DeliverableRange one) -> ranks.get(one.lane))
                        .thenComparingLong(DeliverableRange::from))
                .toList();
    }

    /** Whether a portion is a part of this range. */
    public boolean has(Portion portion) {
        return portion.isNew() == span.isEmpty()
                && portion.deliveries() == deliveries()
                && portion.to() <= to
                && (portion.isNew() ? portion.from() == from : portion.from() >= from);
    }

    public int deliveries() {
        return span.map(Span::deliveries).orElse(0);
    }

    /** The part of this range before {@code end}. */
    public Portion until(long end) {
        return new Portion(topic, lane, from, end, deliveries(), span.isEmpty());
    }

    public Broker.NamedPartition name() {
        return new Broker.NamedPartition(topic, lane.partition());
    }
}
