package io.windlass.server.restart;

import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Loop;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** A single-threaded test loop whose virtual time advances only when no task is ready. */
final class VirtualTime implements Loop, Clock {
    private static final long START = 1_900_000_000_000_000_000L;

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long now;
    private long order;
    private long skipped;

    private record Task(long at, long order, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(new Task(now, order++, task));
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        tasks.add(new Task(now + delayNanos, order++, task));
    }

    /** A view of this loop that delays each task by {@code nanos}. */
    Loop slow(long nanos) {
        return new Loop() {
            @Override
            public void execute(Runnable task) {
                schedule(task, 0);
            }

            @Override
            public void schedule(Runnable task, long delayNanos) {
                VirtualTime.this.schedule(task, nanos + delayNanos);
            }
        };
    }

    @Override
    public long epochNanos() {
        return START + skipped + now;
    }

    @Override
    public long monotonicNanos() {
        return now;
    }

    /** Advances the wall clock. */
    void skip(Duration time) {
        skipped += time.toNanos();
    }

    /** Runs tasks until {@code condition} holds, for at most a minute of virtual time. */
    void until(BooleanSupplier condition) {
        long deadline = now + 60_000_000_000L;
        while (!condition.getAsBoolean()) {
            if (tasks.isEmpty() || now > deadline) {
                throw new AssertionError("what was waited for has not happened");
            }
            Task task = tasks.remove();
            now = Math.max(now, task.at());
            task.action().run();
        }
    }

    /** Runs everything that is due within a second of virtual time. */
    void settle() {
        long end = now + 1_000_000_000L;
        while (!tasks.isEmpty() && tasks.peek().at() <= end) {
            Task task = tasks.remove();
            now = Math.max(now, task.at());
            task.action().run();
        }
    }

    /** Drops all tasks, as if the process had ended. */
    void clear() {
        tasks.clear();
    }

    /** A view of this clock whose date is ahead by {@code nanos}. */
    Clock skewed(long nanos) {
        return new Clock() {
            @Override
            public long epochNanos() {
                return VirtualTime.this.epochNanos() + nanos;
            }

            @Override
            public long monotonicNanos() {
                return now;
            }
        };
    }
}
