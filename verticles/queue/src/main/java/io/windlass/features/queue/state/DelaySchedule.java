package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.rule.Deadlines;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The committed delayed messages that wait, by their time and then in the order of their sending. */
public final class DelaySchedule implements RecordFollower<Delayed> {
    /** A slot and its nodes in two trees. */
    private static final int ENTRY_BYTES = 112;

    private static final int LANE_BYTES = 160;
    private static final Comparator<Slot> AS_SENT =
            Comparator.comparingLong(Slot::sequence).thenComparingInt(Slot::part);

    private final Topics topics;
    private final Set<Slot> slots =
            new TreeSet<>(Comparator.comparingLong(Slot::timeNanos).thenComparing(AS_SENT));
    private final Map<TopicPartition.Id, Set<Slot>> byLane = new LinkedHashMap<>();

    private record Slot(long timeNanos, long sequence, int part) {
        Slot(Delayed row) {
            this(row.deliverAtNanos(), row.id().sequence(), row.id().part());
        }
    }

    DelaySchedule(Topics topics) {
        this.topics = topics;
    }

    public Stream<Delayed.Id> due(Deadlines deadlines) {
        return slots.stream()
                .takeWhile(slot -> deadlines.isDue(slot.timeNanos))
                .map(slot -> new Delayed.Id(slot.sequence, slot.part));
    }

    /** The number of waiting messages, by the number of their topic. */
    public Map<Integer, Integer> counts() {
        Map<Integer, Integer> counts = new HashMap<>();
        byLane.forEach((lane, waiting) -> counts.merge(lane.topic(), waiting.size(), Integer::sum));
        return counts;
    }

    /** Whether the message that was sent at {@code sequence} was purged, or its topic deleted. For rules too. */
    public boolean isObsolete(TopicPartition.Id lane, long sequence) {
        return topics.lane(lane).filter(found -> !found.keeping().isDeleted()).isEmpty()
                || topics.purges
                        .find(lane)
                        .filter(purge -> purge.sequence() > sequence)
                        .isPresent();
    }

    /** Some of the messages that will never be delivered. */
    public List<Delayed> obsolete(int limit) {
        return byLane.entrySet().stream()
                .flatMap(lane -> lane.getValue().stream().takeWhile(slot -> isObsolete(lane.getKey(), slot.sequence)))
                .limit(limit)
                .map(slot -> topics.delayed
                        .find(new Delayed.Id(slot.sequence, slot.part))
                        .orElseThrow())
                .toList();
    }

    /** Whether a message for a time that has passed could overtake one that waits for it. For rules. */
    public boolean isBehind(long timeNanos) {
        return timeNanos > 0
                && timeNanos <= topics.count(Counter.DELAYED_UNTIL)
                && topics.delayed.count() > 0
                && timeNanos >= topics.count(Counter.DELIVERED_UNTIL);
    }

    /** Notes that a message was appended. Called by its event. */
    public void delivered(Delayed message) {
        if (topics.deliveries.isRevised()) {
            topics.used(Counter.DELIVERED_UNTIL, message.deliverAtNanos());
        }
    }

    @Override
    public void leaves(int row, Delayed message) {
        Slot slot = new Slot(message);
        if (slots.remove(slot)) {
            byLane.get(message.lane()).remove(slot);
            byLane.remove(message.lane(), Set.of());
        }
    }

    @Override
    public void enters(int row, Delayed message) {
        Slot slot = new Slot(message);
        if (message.isWaiting() && slots.add(slot)) {
            byLane.computeIfAbsent(message.lane(), none -> new TreeSet<>(AS_SENT))
                    .add(slot);
        }
    }

    @Override
    public long memoryBytes() {
        return (long) slots.size() * ENTRY_BYTES + (long) byLane.size() * LANE_BYTES;
    }
}
