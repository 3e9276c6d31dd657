package io.windlass.kernel.rule;

import java.util.function.LongConsumer;

/**
 * The present time of a feature that looks for due work. Each comparison with a later time registers a deadline, at
 * which the leader asks again. Times are nanoseconds since 1970.
 *
 * @param timer takes each deadline
 */
public record Deadlines(long nowNanos, LongConsumer timer) {
    /** The time of a reader that will not ask again. */
    public static Deadlines at(long nowNanos) {
        return new Deadlines(nowNanos, any -> {});
    }

    /** Whether {@code timeNanos} has come; if not, it is a deadline. */
    public boolean isDue(long timeNanos) {
        if (timeNanos > nowNanos) {
            timer.accept(timeNanos);
        }
        return timeNanos <= nowNanos;
    }

    /** Asks for the next turn, for work that goes on in slices or waits for something outside the feature's rows. */
    public void again() {
        timer.accept(nowNanos);
    }

    /** The view for times that become due {@code nanos} after they have passed. */
    public Deadlines delayedBy(long nanos) {
        return new Deadlines(nowNanos - nanos, time -> timer.accept(Math.min(time, Long.MAX_VALUE - nanos) + nanos));
    }

    /** The view for times that become due {@code nanos} early. */
    public Deadlines aheadBy(long nanos) {
        return new Deadlines(nowNanos + nanos, time -> timer.accept(time - nanos));
    }
}
