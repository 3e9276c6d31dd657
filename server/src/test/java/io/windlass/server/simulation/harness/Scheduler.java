package io.windlass.server.simulation.harness;

import java.util.PriorityQueue;

/** Virtual time: runs tasks in the order of their due times; a task takes no time. */
public final class Scheduler {
    /** A millisecond in nanoseconds. */
    public static final long MILLI = 1_000_000L;

    /** A second in nanoseconds. */
    public static final long SECOND = 1_000 * MILLI;

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long now;
    private long order;

    private record Task(long at, long order, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    /** Nanoseconds since the beginning. */
    public long now() {
        return now;
    }

    /** Runs an action at a moment, or next if that has passed. */
    public void at(long moment, Runnable action) {
        tasks.add(new Task(Math.max(moment, now), order++, action));
    }

    /** Runs an action when so many nanoseconds have passed. */
    public void after(long nanos, Runnable action) {
        at(now + nanos, action);
    }

    /** Runs the next task. */
    public void step() {
        Task task = tasks.remove();
        now = task.at();
        task.action().run();
    }
}
