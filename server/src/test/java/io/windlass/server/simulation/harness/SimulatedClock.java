package io.windlass.server.simulation.harness;

import io.windlass.kernel.ports.Clock;

/** A machine's clock: wrong about the date when a fault says so, and a little fast or slow. */
public final class SimulatedClock implements Clock {
    private static final long START = 1_900_000_000L * Scheduler.SECOND;
    private static final long MILLION = 1_000_000L;

    private final Scheduler scheduler;
    private final int drift;
    private long skew;

    /**
     * A clock that is right at first.
     *
     * @param drift how many microseconds it gains in a second; negative if it loses them
     */
    SimulatedClock(Scheduler scheduler, int drift) {
        this.scheduler = scheduler;
        this.drift = drift;
    }

    @Override
    public long epochNanos() {
        return START + monotonicNanos() + skew;
    }

    @Override
    public long monotonicNanos() {
        return scheduler.now() + scheduler.now() * drift / MILLION;
    }

    /** The shortest simulated time in which this clock advances by the given duration. */
    long lasts(long nanos) {
        return drift == 0 ? nanos : nanos * MILLION / (MILLION + drift) + 2;
    }

    /** Moves the date. */
    public void jump(long nanos) {
        skew += nanos;
    }
}
