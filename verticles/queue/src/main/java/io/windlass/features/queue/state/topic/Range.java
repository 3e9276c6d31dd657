package io.windlass.features.queue.state.topic;

import java.util.List;

/**
 * The partitions of a topic from {@code from} on, which lie in a circle of {@code logs} logs. A topic gets a further
 * range with its first new partition after the queue has gained logs, so no partition ever moves.
 *
 * @param start the {@linkplain Spreading#at shift} that partition 0 would have
 */
public record Range(int from, int start, int logs) {

    /** The shift of a partition's log, by the ranges of its topic. */
    public static int shift(List<Range> all, int partition) {
        int index = all.size() - 1;
        while (index > 0 && partition < all.get(index).from) {
            index--;
        }
        return Math.floorMod((long) all.get(index).start + partition, all.get(index).logs);
    }

    /** The number of logs that have a copy of a topic with these ranges; 0 without any. */
    public static int logs(List<Range> all) {
        return all.isEmpty() ? 0 : all.get(all.size() - 1).logs;
    }

    /** Whether a topic has begun in one log, and was spread later. */
    public static boolean wasWhole(List<Range> all) {
        return !all.isEmpty() && all.get(0).logs == 1;
    }
}
