package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.rule.Deadlines;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The committed delayed messages that wait, by their time and then in the order of their sending. */
public final class DelaySchedule implements RecordFollower<Delayed> {
    private static final int ENTRY_BYTES = 72;

    private final Topics topics;
    private final Set<Slot> slots = new TreeSet<>(Comparator.comparingLong(Slot::timeNanos)
            .thenComparingLong(Slot::sequence)
            .thenComparingInt(Slot::part));
    private final Map<Integer, Integer> counts = new HashMap<>();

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
        return counts;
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
        if (slots.remove(new Slot(message))) {
            counts.compute(message.lane().topic(), (topic, count) -> count == 1 ? null : count - 1);
        }
    }

    @Override
    public void enters(int row, Delayed message) {
        if (message.isWaiting() && slots.add(new Slot(message))) {
            counts.merge(message.lane().topic(), 1, Integer::sum);
        }
    }

    @Override
    public long memoryBytes() {
        return (long) (slots.size() + counts.size()) * ENTRY_BYTES;
    }
}
