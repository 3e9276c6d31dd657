package io.windlass.features.queue.compaction;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.state.Compaction;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;

/** Finds the lanes that are worth a pass. */
public final class DueCompactions {
    /**
     * The least age of a message that is compacted, and the least time between two passes over a
     * lane. Consumers that keep up see every message, as they do in Kafka's active segment.
     */
    private static final long PAUSE_MILLIS = 10_000;

    /** A look takes a few lanes from a place that changes with the time, so it needs no index. */
    private static final int LANES_MAX = 256;

    private DueCompactions() {}

    /** The pass that is to run next, if any. */
    public static Optional<LogJob<Topics>> find(Topics rows, Unpacker unpacker, Deadlines deadlines) {
        if (deadlines.clocks().isDeletionWaiting()) {
            deadlines.again();
            return Optional.empty();
        }
        long nowNanos = deadlines.byClock().nowNanos();
        List<TopicPartition> sample = rows.someLanes(Hashes.mix(nowNanos), LANES_MAX);
        if (sample.size() == LANES_MAX) {
            deadlines.again();
        }
        for (TopicPartition lane : sample) {
            TopicConfig config = rows.configs.of(lane.id().topic());
            if (config.isCompacted()) {
                // The dirty ratio rises as messages age.
                deadlines.again();
                long pause = Math.min(PAUSE_MILLIS, Math.min(config.segmentMillis(), config.maxCompactionLagMillis()));
                long oldNanos = nowNanos - BatchLocation.nanos(Math.max(pause, config.minCompactionLagMillis()));
                boolean hasRested =
                        rows.compactions.of(lane).finishedAtNanos() + BatchLocation.nanos(pause) <= nowNanos;
                if (hasRested && isDue(rows, lane, config, oldNanos, nowNanos)) {
                    return Optional.of(new Cleaner(unpacker, rows, lane, oldNanos));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isDue(Topics rows, TopicPartition lane, TopicConfig config, long oldNanos, long nowNanos) {
        if (lane.start() == lane.end() || rows.indexes.newest(lane).offset() <= lane.start()) {
            return false;
        }
        Compaction state = rows.compactions.of(lane);
        Compaction.Pass last = state.finished();
        boolean hasOldTombstone = last.offset() > lane.start()
                && last.tombstoneAtNanos() <= nowNanos - BatchLocation.nanos(config.deleteRetentionMillis());
        if (state.running().exists() || hasOldTombstone) {
            return true;
        }
        long from = Math.max(lane.start(), last.mappedEnd());
        if (from >= rows.stableEnd(lane)) {
            return false;
        }
        long lateNanos = Math.min(oldNanos, nowNanos - BatchLocation.nanos(config.maxCompactionLagMillis()));
        long dirty = rows.indexes.bytesUntil(lane, from, oldNanos);
        long all = Math.min(lane.bytes(), dirty + state.bytes());
        return dirty > 0
                && (dirty >= config.minCleanableDirtyRatio() * all
                        || rows.indexes.bytesUntil(lane, from, lateNanos) > 0);
    }
}
