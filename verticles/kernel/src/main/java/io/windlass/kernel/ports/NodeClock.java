package io.windlass.kernel.ports;

import java.util.Collection;

/**
 * The one clock of a node. It begins at the system's time, runs on monotonically, and follows small corrections. It
 * takes a large step only when most nodes have it, when it has lasted on a single node, or when an operator confirms
 * it. After a step forward or a long stop, {@link #ageNanos} leaves the gap out for a while. Any thread.
 */
public final class NodeClock implements Clock {
    /** The largest correction that is no step. */
    public static final long SMALL_NANOS = 1_000_000_000L;

    /** How long a step must last on a single node. */
    public static final long PATIENCE_NANOS = 300 * SMALL_NANOS;

    /** How long deletion waits, and the longest stop after which it does not. */
    public static final long WAIT_NANOS = 3_600 * SMALL_NANOS;

    /** A reading that takes longer was interrupted. */
    private static final long READING_NANOS_MAX = 1_000_000;

    private final Clock system;
    private volatile Course course;
    private long stepNanos;
    private long stepSinceNanos;
    private long gapSinceNanos;

    /**
     * The time as a function of the monotonic one.
     *
     * @param originNanos the time at which the monotonic one is 0
     * @param floorNanos where the time stands until it has made up for a small correction backward
     * @param gapNanos what does not count as age yet
     */
    private record Course(long originNanos, long floorNanos, long gapNanos) {
        long at(long monotonicNanos) {
            return Math.max(floorNanos, originNanos + monotonicNanos);
        }
    }

    public NodeClock(Clock system) {
        this.system = system;
        this.course = new Course(system.epochNanos() - system.monotonicNanos(), 0, 0);
    }

    @Override
    public long epochNanos() {
        return course.at(monotonicNanos());
    }

    @Override
    public long monotonicNanos() {
        return system.monotonicNanos();
    }

    @Override
    public long ageNanos() {
        Course now = course;
        return now.at(monotonicNanos()) - now.gapNanos;
    }

    @Override
    public long systemNanos() {
        return system.epochNanos();
    }

    /** How far the system's clock has stepped ahead of this one, or behind it; 0 if they agree. */
    public synchronized long stepNanos() {
        return stepNanos;
    }

    /** The time that deletion by age leaves out for now. */
    public long gapNanos() {
        return course.gapNanos;
    }

    /** Takes the last {@link #ageNanos} of the previous process. Call before anything is deleted. */
    public synchronized void resume(long ageNanos) {
        long stopNanos = epochNanos() - ageNanos;
        if (stopNanos > WAIT_NANOS) {
            gapSinceNanos = monotonicNanos();
            course = new Course(course.originNanos, 0, stopNanos);
        }
    }

    /**
     * Compares this clock with the system's. Call a few times a second.
     *
     * @param peersAhead how far the system's clock of each connected peer is ahead of that of this node
     * @param nodes the size of the cluster
     */
    public synchronized void turn(Collection<Long> peersAhead, int nodes) {
        long now = monotonicNanos();
        long origin = system.epochNanos() - now;
        if (monotonicNanos() - now > READING_NANOS_MAX) {
            return;
        }
        boolean isAgreed = 1 + peersAhead.stream().filter(NodeClock::isSmall).count() > nodes / 2;
        long step = origin - course.originNanos;
        if (isSmall(step)) {
            boolean isTrusted = isAgreed && now - gapSinceNanos >= WAIT_NANOS;
            course = new Course(origin, course.at(now), isTrusted ? 0 : course.gapNanos);
            stepNanos = 0;
        } else if (stepNanos == 0 || !isSmall(step - stepNanos)) {
            // The peers may have been compared before the step, so they count from the next turn on.
            stepNanos = step;
            stepSinceNanos = now;
        } else if (nodes > 1 ? isAgreed : now - stepSinceNanos >= PATIENCE_NANOS) {
            course = new Course(origin, 0, Math.max(0, course.gapNanos + step));
            gapSinceNanos = now;
            stepNanos = 0;
        }
    }

    /** An operator vouches for the system's time: this clock takes it, and deletion goes by it. */
    public synchronized void confirm() {
        course = new Course(system.epochNanos() - monotonicNanos(), 0, 0);
        stepNanos = 0;
    }

    private static boolean isSmall(long nanos) {
        return Math.abs(nanos) <= SMALL_NANOS;
    }
}
