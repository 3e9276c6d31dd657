package io.windlass.server.simulation.harness;

import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.NodeClock;
import java.util.List;

/** A machine's clock: wrong about the date when a fault says so, and a little fast or slow. Its process has its own. */
public final class SimulatedClock implements Clock {
    private static final long START = 1_900_000_000L * Scheduler.SECOND;
    private static final long MILLION = 1_000_000L;

    private static final long TURN_NANOS = 200 * Scheduler.MILLI;

    /** A small correction, and the drift of a run. */
    private static final long CLOSE_NANOS = 2 * Scheduler.SECOND;

    private final Scheduler scheduler;
    private final int drift;
    private long skew;
    private List<SimulatedClock> others = List.of();
    private NodeClock ofProcess;
    private long trustedSkew;

    /**
     * A clock that is right at first.
     *
     * @param drift how many microseconds it gains in a second; negative if it loses them
     */
    SimulatedClock(Scheduler scheduler, int drift) {
        this.scheduler = scheduler;
        this.drift = drift;
        this.ofProcess = new NodeClock(this);
        scheduler.after(TURN_NANOS, this::turn);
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

    /** Moves the date. The process decides whether it follows. */
    public void jump(long nanos) {
        skew += nanos;
        if (skew <= trustedSkew + CLOSE_NANOS) {
            trust();
        }
    }

    /** Moves the date, and an operator confirms it. */
    public void set(long nanos) {
        jump(nanos);
        trust();
        ofProcess.confirm();
    }

    /** Lets the process compare this clock with the others of {@code cluster}. */
    public void join(List<SimulatedClock> cluster) {
        others = cluster.stream().filter(one -> !one.equals(this)).toList();
    }

    /** The clock of the newest process. */
    public Clock ofProcess() {
        return ofProcess;
    }

    /** The latest time that a start, an operator or most machines have given the process a reason to log. */
    public long trustedNanos() {
        return START + monotonicNanos() + trustedSkew + CLOSE_NANOS;
    }

    /** A process starts. */
    void boot() {
        ofProcess = new NodeClock(this);
        trust();
    }

    private void turn() {
        List<Long> ahead =
                others.stream().map(one -> one.epochNanos() - epochNanos()).toList();
        if (2 * (1 + ahead.stream().filter(nanos -> nanos > -CLOSE_NANOS).count()) > 1 + others.size()) {
            trust();
        }
        ofProcess.turn(ahead, 1 + others.size());
        scheduler.after(TURN_NANOS, this::turn);
    }

    private void trust() {
        trustedSkew = Math.max(trustedSkew, skew);
    }
}
