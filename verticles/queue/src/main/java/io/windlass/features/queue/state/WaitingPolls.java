package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.RecordFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The polls that wait for messages at one replica. Polls that would take the same messages stand in one line. A commit
 * wakes the first of them, and as many more as its messages can occupy. The lease of a woken poll is a commit too, so
 * the next one looks for what is left.
 */
public final class WaitingPolls implements RecordFollower<TopicPartition> {
    private static final int LANE_BYTES = 300;
    private static final int SCANS_MAX = 1_000;

    /** After this time a scan counts as failed. */
    private static final long SCAN_NANOS = 1_000_000_000L;

    private final Map<Subscription, Line> lines = new HashMap<>();
    private final Map<TopicPartition.Id, Set<Line>> byLane = new HashMap<>();
    private final Map<Progress.Id, Scan> scans = new HashMap<>();

    /** The row that the next one to enter replaces. */
    private Optional<TopicPartition> replaced = Optional.empty();

    /** The lanes in which a poll waits for messages. */
    public record Subscription(Id128 group, Sharing share, List<TopicPartition.Id> lanes) {}

    private record Scan(long from, long beganAtNanos) {}

    private record Waiter(Runnable onNews, int limit) {}

    private static final class Line {
        private final Subscription subscription;
        private final Set<Waiter> asleep = new LinkedHashSet<>();

        /** The woken polls that have yet to look at the rows. */
        private final Set<Waiter> woken = new HashSet<>();

        /** The further messages that those can take. */
        private long room;

        Line(Subscription subscription) {
            this.subscription = subscription;
        }

        void wake(long messages) {
            room = (woken.isEmpty() ? 0 : room) - messages;
            while (!asleep.isEmpty() && (woken.isEmpty() || room < 0)) {
                Waiter first = asleep.iterator().next();
                asleep.remove(first);
                woken.add(first);
                room += first.limit;
                first.onNews.run();
            }
        }
    }

    /** Puts a poll that takes up to {@code limit} messages at the end of its line. */
    public Finding.News in(Subscription subscription, int limit) {
        return onNews -> {
            Line line = lines.computeIfAbsent(subscription, this::open);
            Waiter waiter = new Waiter(onNews, limit);
            line.asleep.add(waiter);
            return () -> leave(line, waiter);
        };
    }

    private Line open(Subscription subscription) {
        Line line = new Line(subscription);
        subscription.lanes.forEach(lane ->
                byLane.computeIfAbsent(lane, none -> new LinkedHashSet<>()).add(line));
        return line;
    }

    private void leave(Line line, Waiter waiter) {
        line.asleep.remove(waiter);
        line.woken.remove(waiter);
        if (line.asleep.isEmpty() && line.woken.isEmpty() && lines.remove(line.subscription, line)) {
            for (TopicPartition.Id lane : line.subscription.lanes) {
                byLane.get(lane).remove(line);
                byLane.remove(lane, Set.of());
            }
        }
    }

    /** The rows of a group have changed in a lane, and {@code messages} more are ready. */
    public void changed(Progress.Id id, int messages) {
        for (Line line : byLane.getOrDefault(id.lane(), Set.of())) {
            if (line.subscription.group.equals(id.group())) {
                line.wake(messages);
            }
        }
    }

    /** Notes that a poll reads the keys of a lane; false if another does, whose commit will wake the line. */
    public boolean beginScan(Progress.Id id, long from, long nowNanos) {
        Scan other = scans.get(id);
        if (other != null && other.from == from && nowNanos - other.beganAtNanos < SCAN_NANOS) {
            return false;
        }
        if (scans.size() >= SCANS_MAX) {
            scans.clear();
        }
        scans.put(id, new Scan(from, nowNanos));
        return true;
    }

    /** Follows the offsets of groups. */
    RecordFollower<Progress> ofProgress() {
        return new RecordFollower<>() {
            @Override
            public void leaves(int row, Progress progress) {
                scans.remove(progress.id());
                changed(progress.id(), 0);
            }

            @Override
            public void enters(int row, Progress progress) {
                changed(progress.id(), 0);
            }

            @Override
            public long memoryBytes() {
                return 0;
            }
        };
    }

    @Override
    public void leaves(int row, TopicPartition lane) {
        replaced = Optional.of(lane);
    }

    @Override
    public void enters(int row, TopicPartition lane) {
        for (Line line : byLane.getOrDefault(lane.id(), Set.of())) {
            long endBefore = replaced.filter(old -> old.id().equals(lane.id()))
                    .map(TopicPartition::end)
                    .orElse(0L);
            // One poll reads the keys for all.
            line.wake(line.subscription.share == Sharing.KEYS ? 0 : lane.end() - endBefore);
        }
    }

    @Override
    public long memoryBytes() {
        return (long) byLane.size() * LANE_BYTES;
    }
}
