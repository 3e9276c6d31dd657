package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The committed delayed messages that wait. Those of a topic come by their time, and then as they were sent. */
public final class DelaySchedule implements RecordFollower<Delayed> {
    /** A slot and its nodes in two trees. */
    private static final int ENTRY_BYTES = 112;

    private static final int LANE_BYTES = 160;
    private static final Comparator<Slot> AS_SENT =
            Comparator.comparingLong(Slot::sequence).thenComparingInt(Slot::part);

    private static final Comparator<Slot> BY_TIME =
            Comparator.comparingLong(Slot::timeNanos).thenComparing(AS_SENT);

    private final Topics topics;
    private final Map<Integer, NavigableSet<Slot>> byTopic = new HashMap<>();

    /** The topics by their first message. */
    private final Map<Slot, NavigableSet<Slot>> byHead = new TreeMap<>(BY_TIME);

    private long count;
    private final Map<TopicPartition.Id, Set<Slot>> byLane = new LinkedHashMap<>();

    private record Slot(long timeNanos, long sequence, int part) {
        Slot(Delayed row) {
            this(row.deliverAtNanos(), row.id().sequence(), row.id().part());
        }
    }

    DelaySchedule(Topics topics) {
        this.topics = topics;
    }

    /** Up to {@code limit} messages that are due. Their topics take turns, so that a large campaign delays no other. */
    public List<Delayed.Id> due(Deadlines deadlines, int limit) {
        Deque<Iterator<Slot>> turns = byHead.entrySet().stream()
                .takeWhile(topic -> deadlines.isDue(topic.getKey().timeNanos))
                .limit(limit)
                .map(topic -> topic.getValue().iterator())
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<Delayed.Id> due = new ArrayList<>();
        while (due.size() < limit && !turns.isEmpty()) {
            Iterator<Slot> topic = turns.remove();
            Slot slot = topic.next();
            if (deadlines.isDue(slot.timeNanos)) {
                due.add(new Delayed.Id(slot.sequence, slot.part));
                if (topic.hasNext()) {
                    turns.add(topic);
                }
            }
        }
        return due;
    }

    /** The number of waiting messages, by the number of their topic. */
    public Map<Integer, Long> counts() {
        Map<Integer, Long> counts = new HashMap<>();
        byTopic.forEach((topic, waiting) -> counts.put(topic, (long) waiting.size()));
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
    public boolean isBehind(Topic topic, long timeNanos) {
        long ownNanos = topics.count(Counter.TOPIC_DELIVERED_UNTIL - topic.number());
        return timeNanos > 0
                && timeNanos <= topics.count(Counter.DELAYED_UNTIL)
                && topics.delayed.count() > 0
                && timeNanos >= (ownNanos > 0 ? ownNanos : topics.count(Counter.DELIVERED_UNTIL));
    }

    /** Notes that a message was appended. Called by its event. */
    public void delivered(Delayed message) {
        if (topics.deliveries.isRevised()) {
            topics.used(Counter.DELIVERED_UNTIL, message.deliverAtNanos());
        }
        if (topics.deliveries.hasFormat6()) {
            topics.used(Counter.TOPIC_DELIVERED_UNTIL - message.topicNumber(), message.deliverAtNanos());
        }
    }

    @Override
    public void leaves(int row, Delayed message) {
        Slot slot = new Slot(message);
        if (message.isWaiting()) {
            change(message.topicNumber(), slots -> slots.remove(slot));
            byLane.get(message.lane()).remove(slot);
            byLane.remove(message.lane(), Set.of());
        }
    }

    @Override
    public void enters(int row, Delayed message) {
        Slot slot = new Slot(message);
        if (message.isWaiting()) {
            change(message.topicNumber(), slots -> slots.add(slot));
            byLane.computeIfAbsent(message.lane(), none -> new TreeSet<>(AS_SENT))
                    .add(slot);
        }
    }

    private void change(int topic, Consumer<NavigableSet<Slot>> change) {
        NavigableSet<Slot> slots = byTopic.computeIfAbsent(topic, none -> new TreeSet<>(BY_TIME));
        if (!slots.isEmpty()) {
            byHead.remove(slots.first());
        }
        count -= slots.size();
        change.accept(slots);
        count += slots.size();
        if (slots.isEmpty()) {
            byTopic.remove(topic);
        } else {
            byHead.put(slots.first(), slots);
        }
    }

    @Override
    public long memoryBytes() {
        return count * ENTRY_BYTES + (long) (byLane.size() + byTopic.size()) * LANE_BYTES;
    }
}
