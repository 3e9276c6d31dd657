package io.windlass.kernel.ports;

/** The time of a node. It enters state only through the log. Times are nanoseconds since 1970-01-01T00:00:00Z. */
public interface Clock {
    /** The time of what the node logs. It may step, see {@link NodeClock}. */
    long epochNanos();

    /** Nanoseconds from an arbitrary start that never go back; for durations. */
    long monotonicNanos();

    /** The time that deletion by age goes by; behind {@link #epochNanos} while that is in doubt. */
    default long ageNanos() {
        return epochNanos();
    }

    /** The system's time, for what other machines compare with theirs, such as signatures. */
    default long systemNanos() {
        return epochNanos();
    }
}
