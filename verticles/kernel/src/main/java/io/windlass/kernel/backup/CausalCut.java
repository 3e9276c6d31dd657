package io.windlass.kernel.backup;

import io.windlass.kernel.feature.CausalFeature;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.events.CommittedFrames;
import io.windlass.kernel.partition.events.LogReplay;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the latest events at which the logs of a group without channels fit together. It replays them side by side
 * from their snapshots, and holds a frame back until the {@link Causes} of its events are applied. A log ends where it
 * would wait for ever.
 */
public final class CausalCut {
    /** No cause is stamped this much later than its effect: ten times the skew that a cluster tolerates. */
    private static final long SKEW_NANOS = 5_000_000_000L;

    /** Only this last part of a backup can be dropped. */
    private static final long WINDOW_NANOS = 60_000_000_000L;

    private final List<Cursor> cursors = new ArrayList<>();
    private final List<Check<?>> checks = new ArrayList<>();
    private long fromNanos;

    /** The latest time of a cause of the frame that is being checked. */
    private long horizonNanos;

    /** Whether a cause of that frame may lie beyond the end of a log. */
    private boolean isUnproven;

    private CausalCut(long fromNanos) {
        this.fromNanos = fromNanos;
    }

    /**
     * The last event of each partition in the cut.
     *
     * @param logs of all partitions of the group, the lowest first
     * @param endNanos the moment of the backup
     * @param untilNanos later frames are left out; no snapshot may have any
     */
    public static List<Moment> find(
            ReadableDisk disk, List<LogSettings> logs, List<Feature<?>> features, long endNanos, long untilNanos)
            throws IOException {
        CausalCut cut = new CausalCut(endNanos - WINDOW_NANOS);
        try {
            for (LogSettings log : logs) {
                cut.add(LogReplay.keepingIds(disk, log, features, Long.MAX_VALUE), untilNanos);
            }
            features.forEach(cut::watch);
            for (Optional<Cursor> next = cut.next(); next.isPresent(); next = cut.next()) {
                next.get().advance();
            }
            return cut.cursors.stream().map(cursor -> cursor.replay.newest()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            for (Cursor cursor : cut.cursors) {
                cursor.replay.frames().close();
            }
        }
    }

    private void add(LogReplay replay, long untilNanos) {
        Cursor cursor = new Cursor(replay, untilNanos);
        cursors.add(cursor);
        // The parents had nothing in flight when they ended, and their events have no causes among the children.
        while (replay.written().partition() != replay.newest().partition() && cursor.has(0)) {
            cursor.advance();
        }
        fromNanos = Math.max(fromNanos, replay.newest().timeNanos() - SKEW_NANOS);
    }

    private <S> void watch(Feature<S> feature) {
        List<Causes.Log<S>> group = cursors.stream()
                .<Causes.Log<S>>map(cursor -> new View<>(feature, cursor))
                .toList();
        checks.add(new Check<>(feature, feature instanceof CausalFeature<S> own ? own.causes(group) : Causes.none()));
    }

    /** The log with the oldest frame that can be applied. */
    private Optional<Cursor> next() {
        List<Cursor> open = new ArrayList<>(cursors);
        open.removeIf(cursor -> !cursor.has(0));
        open.sort(Comparator.comparingLong(Cursor::timeNanos));
        for (Cursor cursor : open) {
            if (awaited(cursor).isEmpty()) {
                return Optional.of(cursor);
            }
        }
        // Causes form no circle, so logs that wait only for each other have mistaken a late duplicate for one.
        for (int round = 0; round < cursors.size(); round++) {
            List<Cursor> before = List.copyOf(open);
            open.removeIf(cursor -> !before.containsAll(awaited(cursor)) || isUnproven);
        }
        return open.stream().findFirst();
    }

    private List<Cursor> awaited(Cursor cursor) {
        if (cursor.timeNanos() < fromNanos) {
            return List.of();
        }
        horizonNanos = cursor.timeNanos() + SKEW_NANOS;
        isUnproven = false;
        int log = cursors.indexOf(cursor);
        return checks.stream()
                .flatMapToInt(check -> check.missing(cursor, log))
                .filter(other -> other != log)
                .mapToObj(cursors::get)
                .filter(other -> other.timeNanos() <= horizonNanos)
                .toList();
    }

    private record Check<S>(Feature<S> feature, Causes<S> causes) {
        IntStream missing(Cursor cursor, int log) {
            return cursor.replay.events(feature, cursor.frame(0)).stream()
                    .flatMapToInt(event -> causes.missing(event, log));
        }
    }

    /** A replay with the frames that it has read ahead. */
    private static final class Cursor {
        private final LogReplay replay;
        private final List<Consensus.Proposal> frames = new ArrayList<>();
        private final long untilNanos;
        private int applied;

        Cursor(LogReplay replay, long untilNanos) {
            this.untilNanos = untilNanos;
            this.replay = replay;
        }

        boolean has(int ahead) {
            try {
                while (applied + ahead >= frames.size()) {
                    Optional<CommittedFrames.Block> block = replay.frames().next();
                    if (block.isEmpty()) {
                        return false;
                    }
                    frames.subList(0, applied).clear();
                    applied = 0;
                    frames.addAll(block.get().frames());
                }
                return frame(ahead).timeNanos() <= untilNanos;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Consensus.Proposal frame(int ahead) {
            return frames.get(applied + ahead);
        }

        /** The time of the next frame, or else of the last one. */
        long timeNanos() {
            return has(0) ? frame(0).timeNanos() : replay.newest().timeNanos();
        }

        void advance() {
            replay.apply(new CommittedFrames.Block(List.of(frame(0)), 0), Long.MAX_VALUE, (newest, digest) -> {});
            applied++;
        }
    }

    private final class View<S> implements Causes.Log<S> {
        private final Feature<S> feature;
        private final Cursor cursor;

        View(Feature<S> feature, Cursor cursor) {
            this.feature = feature;
            this.cursor = cursor;
        }

        @Override
        public S rows() {
            return cursor.replay.committed(feature);
        }

        @Override
        public Moment newest() {
            return cursor.replay.newest();
        }

        @Override
        public boolean isPast(Predicate<Event<S>> cause, Predicate<Event<S>> sequel) {
            for (int ahead = 0; cursor.has(ahead); ahead++) {
                if (cursor.frame(ahead).timeNanos() > horizonNanos) {
                    return true;
                }
                for (Event<S> event : cursor.replay.events(feature, cursor.frame(ahead))) {
                    if (cause.test(event) || sequel.test(event)) {
                        return sequel.test(event);
                    }
                }
            }
            isUnproven = true;
            return false;
        }
    }
}
