package io.windlass.kernel.job;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The one timer of a partition's leader. It runs a task when the leader takes over, after a commit that concerns the
 * task, and at the deadlines that the task has stated. Runs fall on multiples of the task's period, which bounds their
 * rate, and lets the partitions of a node wake together. Used on the partition's loop.
 */
public final class Wakeups {
    private static final long NEVER = Long.MAX_VALUE;

    /** Deadlines are times of the log, which can jump. */
    private static final long CLOCK_CHECK_NANOS = 1_000_000_000L;

    private final Loop loop;
    private final Clock clock;
    private final List<Entry> entries = new ArrayList<>();
    private Optional<Partition> led = Optional.empty();

    /** The monotonic time for which the timer is set. */
    private long timerNanos = NEVER;

    /** Work of the leader. */
    @FunctionalInterface
    public interface Task {
        /** {@code deadlines} gives the present time, also to what continues later on the loop. */
        void run(Partition partition, Supplier<Deadlines> deadlines);
    }

    public Wakeups(Loop loop, Clock clock) {
        this.loop = loop;
        this.clock = clock;
    }

    /**
     * Adds a task that depends on the rows of {@code feature}. One that waits for a deadline also runs when memory
     * becomes short, which needs no commit and lets idle rows leave early.
     */
    public void add(Feature<?> feature, long periodNanos, Task task) {
        add(new Entry(
                partition -> 2 * partition.version(feature) + (isShortOfMemory(partition) ? 1 : 0), periodNanos, task));
    }

    private static boolean isShortOfMemory(Partition partition) {
        return partition.upkeep().room().shortOfMemory().isPresent();
    }

    /** Adds a task that every commit concerns. */
    public void add(long periodNanos, Task task) {
        add(new Entry(partition -> partition.committed().sequence(), periodNanos, task));
    }

    private void add(Entry entry) {
        entries.add(entry);
        entry.wakeAt(0);
    }

    /** This replica has become the leader. */
    public void lead(Partition partition) {
        led = Optional.of(partition);
        for (Entry entry : entries) {
            entry.reset();
            entry.wakeAt(0);
        }
    }

    /** A frame has committed. The next turn finds out which tasks it concerns, so that a frame costs little. */
    public void committed() {
        for (Entry entry : entries) {
            if (!entry.isStale) {
                entry.isStale = true;
                entry.plan(0);
            }
        }
    }

    /** The replica stops. */
    public void stop() {
        led = Optional.empty();
    }

    private void setTimer(long atNanos) {
        if (atNanos < timerNanos && led.isPresent()) {
            timerNanos = atNanos;
            loop.schedule(() -> fire(atNanos), Math.max(0, atNanos - clock.monotonicNanos()));
        }
    }

    private Deadlines.Readings readings() {
        return new Deadlines.Readings(clock.epochNanos(), clock.ageNanos(), clock.systemNanos());
    }

    private void fire(long atNanos) {
        if (atNanos != timerNanos) {
            return;
        }
        led = led.filter(Partition::isLeading);
        try {
            for (Entry entry : entries) {
                if (entry.turnNanos <= atNanos) {
                    led.ifPresent(entry::turn);
                }
            }
        } finally {
            timerNanos = NEVER;
            long next = NEVER;
            for (Entry entry : entries) {
                next = Math.min(next, entry.turnNanos);
            }
            setTimer(next);
        }
    }

    private final class Entry {
        private final ToLongFunction<Partition> version;
        private final long periodNanos;
        private final Task task;
        private long deadlineNanos = NEVER;
        private long turnNanos = NEVER;
        private long lastTurnNanos = Long.MIN_VALUE;
        private long seenVersion;
        private boolean isStale;

        Entry(ToLongFunction<Partition> version, long periodNanos, Task task) {
            this.version = version;
            this.periodNanos = periodNanos;
            this.task = task;
        }

        void reset() {
            deadlineNanos = NEVER;
            turnNanos = NEVER;
            isStale = false;
        }

        void wakeAt(long epochNanos) {
            if (epochNanos < deadlineNanos) {
                long now = led.map(Partition::timeNanos).orElse(0L);
                // A due task stays due when the clock is set back.
                deadlineNanos = epochNanos <= now ? 0 : epochNanos;
                plan(Math.max(0, deadlineNanos - now));
            }
        }

        void plan(long delayNanos) {
            boolean isFar = delayNanos > CLOCK_CHECK_NANOS;
            long grid = isFar ? CLOCK_CHECK_NANOS : periodNanos;
            // A timer may fire a little early.
            long from = Math.max(lastTurnNanos, clock.monotonicNanos() + (isFar ? 0 : delayNanos));
            turnNanos = Math.min(turnNanos, from - Math.floorMod(from, grid) + grid);
            setTimer(turnNanos);
        }

        /** Tasks keep the way to it across restarts of the replica, so it must not belong to one run. */
        private Deadlines deadlines() {
            return new Deadlines(led.map(Partition::timeNanos).orElseGet(clock::epochNanos), this::wakeAt, readings());
        }

        void turn(Partition partition) {
            long deadline = deadlineNanos;
            long now = version.applyAsLong(partition);
            lastTurnNanos = turnNanos;
            reset();
            if (!partition.isDivided()) {
                wakeAt(0);
                return;
            }
            if (now == seenVersion && deadline > partition.timeNanos()) {
                wakeAt(deadline);
                return;
            }
            seenVersion = now;
            try {
                task.run(partition, this::deadlines);
            } catch (RuntimeException bug) {
                wakeAt(0);
                throw bug;
            }
        }
    }
}
