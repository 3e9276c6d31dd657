package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;

/**
 * The work that a group has left in a lane, by the committed rows.
 *
 * @param committed the first offset that is not acknowledged, apart from redriven ones
 * @param oldest the first offset that is with a member, or that one could take
 * @param undelivered the messages that are not open yet, without the gaps of restores
 */
public record Lag(TopicPartition lane, long committed, long oldest, long open, long undelivered) {
    public static Lag of(Topics rows, Group.Id group, TopicPartition lane) {
        Progress stored = rows.readers.progress(group, lane);
        Progress progress = rows.readers.shown(stored, lane);
        OpenLane index = rows.deliveries.open.lane(progress.id());
        long open = index.count(lane.start()) + progress.openCount();
        long backlogged = Math.min(
                index.backlogged() + rows.readers.spans.backlogged(progress), progress.next() - progress.done());
        return new Lag(
                lane,
                progress.done(),
                Math.min(rows.readers.spans.shown(stored).oldest(), index.firstDue(lane.start())),
                open,
                backlogged + countFrom(rows, lane, progress.next()));
    }

    /** The messages from {@code next} on. */
    public static long countFrom(Topics rows, TopicPartition lane, long next) {
        OffsetGaps gaps = OffsetGaps.of(rows, lane);
        long from = gaps.next(next);
        long count = Math.max(0, lane.end() - from - gaps.countFrom(from));
        // Consumers stop before the marker of the last transaction.
        return count == 1 && rows.indexes.isHidden(lane, from) ? 0 : count;
    }

    public long messages() {
        return open + undelivered;
    }
}
