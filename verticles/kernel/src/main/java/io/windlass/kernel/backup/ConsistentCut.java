package io.windlass.kernel.backup;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.RunFeature;
import io.windlass.kernel.channel.RunPeers;
import io.windlass.kernel.channel.Ties;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.events.CommittedFrames;
import io.windlass.kernel.partition.events.LogReplay;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the latest events up to a time at which the partitions of a group fit together: no message
 * was received without being sent, or confirmed without being received.
 *
 * <p>The time alone does not give that, because each leader stamps with its own clock, and the
 * replicas that were copied may lag. So each log is replayed, one at a time, and partitions are
 * rolled back until their {@link Ties} agree. This is the recovery line of Elnozahy and others (A
 * Survey of Rollback-Recovery Protocols in Message-Passing Systems, 2002, section 3.2).
 */
public final class ConsistentCut {
    /** The counters that are remembered of all partitions. A longer rollback replays again. */
    private static final int COUNTERS_MAX = 200_000;

    private final ReadableDisk disk;
    private final List<LogSettings> logs;
    private final List<Feature<?>> features;
    private final BackupProgress progress;
    private final int countersMax;

    /** Consecutive frames with the same ties, from a time up to the event {@code last}. */
    private record Stretch(long fromNanos, Moment last, Ties ties, List<Long> forks) {
        int counters() {
            return 1 + ties.has().size() + ties.needs().size();
        }
    }

    /**
     * @param logs of all partitions of a group that keeps its events, the lowest first
     * @param features that live in the group
     */
    public ConsistentCut(
            ReadableDisk disk, List<LogSettings> logs, List<Feature<?>> features, BackupProgress progress) {
        this(disk, logs, features, progress, COUNTERS_MAX);
    }

    /** Like the other constructor, with a bound on the counters in memory. */
    public ConsistentCut(
            ReadableDisk disk,
            List<LogSettings> logs,
            List<Feature<?>> features,
            BackupProgress progress,
            int countersMax) {
        this.disk = disk;
        this.logs = logs;
        this.features = features;
        this.progress = progress;
        this.countersMax = countersMax / logs.size();
    }

    /**
     * The last event of each partition in the cut; sequence 0 where none is left. There is none at all if the cut lies
     * before the split that has made these partitions. What they have logged after a further split is left out.
     */
    public List<Moment> upTo(long timeNanos) throws IOException {
        List<Deque<Stretch>> histories = new ArrayList<>();
        Map<Ties.Counter, Long> reached = new HashMap<>();
        for (LogSettings log : logs) {
            Deque<Stretch> history = replay(log, timeNanos);
            histories.add(history);
            reached.putAll(history.getLast().ties().has());
        }
        boolean isSettled = false;
        while (!isSettled) {
            isSettled = true;
            for (int i = 0; i < logs.size(); i++) {
                while (isAhead(histories.get(i).getLast().ties(), reached)) {
                    rollBack(logs.get(i), histories.get(i), reached);
                    isSettled = false;
                }
            }
        }
        List<Stretch> ends = histories.stream().map(Deque::getLast).toList();
        for (int index = 0; index < ends.size(); index++) {
            if (!hasBegun(ends, index)) {
                return List.of();
            }
        }
        return ends.stream().map(Stretch::last).toList();
    }

    /** A child without an event of its own counts if its sibling proves that it has all those of their parent. */
    private boolean hasBegun(List<Stretch> ends, int index) {
        if (ends.get(index).forks().size() == generation()) {
            return true;
        }
        List<Long> sibling = ends.get(index ^ 1).forks();
        return sibling.size() == generation()
                && sibling.get(generation() - 1) == ends.get(index).last().sequence();
    }

    private int generation() {
        return Lineage.generation(logs.get(0).partition());
    }

    private boolean isPastSplit(LogReplay replay) {
        return replay.ancestry().ends().size() > generation();
    }

    private static boolean isAhead(Ties ties, Map<Ties.Counter, Long> reached) {
        return ties.needs().entrySet().stream()
                .anyMatch(need -> need.getValue() > reached.getOrDefault(need.getKey(), 0L));
    }

    private void rollBack(LogSettings log, Deque<Stretch> history, Map<Ties.Counter, Long> reached) throws IOException {
        Stretch undone = history.removeLast();
        Invariant.hold(undone.last().sequence() > 0, "a partition without events needs another");
        if (history.isEmpty()) {
            history.addAll(replay(log, undone.fromNanos() - 1));
        }
        reached.keySet().removeAll(undone.ties().has().keySet());
        reached.putAll(history.getLast().ties().has());
    }

    /** The newest stretches of a log up to a time; at least one. */
    private Deque<Stretch> replay(LogSettings log, long untilNanos) throws IOException {
        LogReplay replay = begin(log, untilNanos);
        Deque<Stretch> history = new ArrayDeque<>();
        note(history, replay);
        try (CommittedFrames frames = replay.frames()) {
            Optional<CommittedFrames.Block> block = frames.next();
            while (block.isPresent()
                    && !isPastSplit(replay)
                    && replay.apply(block.get(), untilNanos, (newest, digest) -> note(history, replay))) {
                progress.at(log.partition(), block.get().index(), replay.end());
                block = frames.next();
            }
        }
        return history;
    }

    private LogReplay begin(LogSettings log, long untilNanos) throws IOException {
        LogReplay replay = LogReplay.near(disk, log, features, untilNanos);
        // A decision holds for the ends of all logs, which the cut may not have. Without it the split is made again.
        if (isPastSplit(replay) || isDeciding(replay)) {
            replay.frames().close();
            return begin(log, replay.newest().timeNanos() - 1);
        }
        return replay;
    }

    private boolean isDeciding(LogReplay replay) {
        return replay.ancestry().ends().size() == generation() && replay.split().isDecided();
    }

    private void note(Deque<Stretch> history, LogReplay replay) {
        if (isPastSplit(replay) || isDeciding(replay)) {
            return;
        }
        Ties ties = new Ties();
        features.forEach(feature -> tie(replay, feature, ties));
        boolean isSame = !history.isEmpty() && history.getLast().ties().equals(ties);
        long from = isSame ? history.removeLast().fromNanos() : replay.newest().timeNanos();
        Stretch newest =
                new Stretch(from, replay.newest(), ties, replay.ancestry().ends());
        while (!history.isEmpty() && history.size() * newest.counters() >= countersMax) {
            history.removeFirst();
        }
        history.addLast(newest);
    }

    /** The lowest partition decides the changes of shared tables, so no other may be ahead. */
    private <S> void tie(LogReplay replay, Feature<S> feature, Ties ties) {
        int partition = replay.newest().partition();
        int lowest = logs.get(0).partition();
        S rows = replay.committed(feature);
        // The channels of a parent were drained, or the cut does not count.
        boolean isOwn = replay.ancestry().ends().size() == generation();
        if (isOwn && rows instanceof ChannelState state) {
            state.channels().tie(partition, ties);
        }
        if (isOwn && feature instanceof RunFeature<?> runs) {
            peersOf(replay, runs).tie(partition, ties);
        }
        (partition == lowest ? ties.has() : ties.needs())
                .put(new Ties.Counter(feature.name(), lowest, 0), SharingFeature.sharedNumberOf(feature, rows));
    }

    private static <S extends ChannelState> RunPeers peersOf(LogReplay replay, RunFeature<S> runs) {
        return runs.runPeers(replay.committed(runs));
    }
}
