package io.windlass.kernel.raft;

import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Loop;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Runs tasks in the order of their moments; none takes any time. */
final class VirtualTime implements Clock {
    static final long MILLI = 1_000_000L;

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long now;
    private long order;

    private record Task(long at, long order, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
        }
    }

    void after(long nanos, Runnable action) {
        tasks.add(new Task(now + nanos, order++, action));
    }

    /** Runs tasks until the condition holds; false if it does not within the given milliseconds. */
    boolean until(BooleanSupplier condition, long millis) {
        long end = now + millis * MILLI;
        while (!condition.getAsBoolean()) {
            if (tasks.isEmpty() || tasks.peek().at() > end) {
                now = end;
                return false;
            }
            Task next = tasks.remove();
            now = next.at();
            next.action().run();
        }
        return true;
    }

    /** Lets time pass. */
    void pass(long millis) {
        until(() -> false, millis);
    }

    @Override
    public long epochNanos() {
        return now;
    }

    @Override
    public long monotonicNanos() {
        return now;
    }

    /** A loop that runs while {@code alive} holds, each task after a delay in nanoseconds. */
    Loop loop(BooleanSupplier alive, LongSupplier delay) {
        return new Loop() {
            @Override
            public void execute(Runnable task) {
                schedule(task, delay.getAsLong());
            }

            @Override
            public void schedule(Runnable task, long delayNanos) {
                after(delayNanos, () -> {
                    if (alive.getAsBoolean()) {
                        task.run();
                    }
                });
            }
        };
    }
}
