package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;

/**
 * The generations of a topic's {@link UsedId}s. A generation takes ids for one retention time, so
 * none of them expires and comes again within it. After the next one has done so too, all its ids
 * have expired.
 *
 * @param generation the number of the current one
 * @param turnsLeft the turns until no id is left
 * @param dueAtNanos the time of the next scheduled turn
 */
public record IdWindow(int topic, int generation, long turnedAtNanos, int turnsLeft, long dueAtNanos)
        implements TopicRow {
    static final RecordTable<Integer, IdWindow> ROWS = RecordTable.of("id-windows", Integer.class, IdWindow.class);

    /** The current generation and the one before it. */
    static final int LIVE = 2;

    static IdWindow of(Topic topic, int generation, long turnedAtNanos, int turnsLeft) {
        long due = turnsLeft == 0
                ? Long.MAX_VALUE
                : turnedAtNanos + topic.terms().retention().nanos();
        return new IdWindow(topic.number(), generation, turnedAtNanos, turnsLeft, due);
    }

    /**
     * Identifies, among all topics, the generation that is {@code age} turns older than the current
     * one.
     */
    long scope(int age) {
        return (long) topic << Integer.SIZE | (generation - age);
    }

    @Override
    public int topicNumber() {
        return topic;
    }
}
