package io.windlass.server.simulation.harness;

/** Schedules the threads of a machine: at once, except during pauses and slow periods. */
public final class Pace {
    private final Scheduler scheduler;
    private long wakesAt;
    private long slowUntil;
    private int slowness = 1;

    Pace(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Suspends all threads for the given time. */
    public void pause(long nanos) {
        wakesAt = Math.max(wakesAt, scheduler.now() + nanos);
    }

    /** Multiplies the delay of every task for a while. */
    public void slow(int times, long nanos) {
        slowness = times;
        slowUntil = scheduler.now() + nanos;
    }

    /** Ends a pause and a slow period. */
    public void recover() {
        wakesAt = scheduler.now();
        slowUntil = scheduler.now();
    }

    /** The earliest time at which a task can run: now, or the end of a pause. */
    public long wakesAt() {
        return Math.max(wakesAt, scheduler.now());
    }

    /** Whether the machine is paused. */
    public boolean isPaused() {
        return wakesAt > scheduler.now();
    }

    int slowness() {
        return slowUntil > scheduler.now() ? slowness : 1;
    }
}
