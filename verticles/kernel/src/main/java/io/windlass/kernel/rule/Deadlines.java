package io.windlass.kernel.rule;

import java.util.function.LongConsumer;

/**
 * The present time of a feature that looks for due work. Each comparison with a later time registers a deadline, at
 * which the leader asks again. Times are nanoseconds since 1970.
 *
 * @param nowNanos the time of the log, which is ahead of the node's clock if an earlier clock was
 * @param timer takes each deadline
 * @param clocks the times of the node
 */
public record Deadlines(long nowNanos, LongConsumer timer, Readings clocks) {
    /** Times that are closer count as the same. */
    private static final long CLOSE_NANOS = 1_000_000_000L;

    /** The readings of a {@code Clock}. */
    public record Readings(long epochNanos, long ageNanos, long systemNanos) {
        /** Whether deletion by age leaves a gap out. */
        public boolean isDeletionWaiting() {
            return epochNanos - ageNanos > CLOSE_NANOS;
        }
    }

    /** A time on which the log and all clocks agree. */
    public Deadlines(long nowNanos, LongConsumer timer) {
        this(nowNanos, timer, new Readings(nowNanos, nowNanos, nowNanos));
    }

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
        return new Deadlines(
                nowNanos - nanos, time -> timer.accept(Math.min(time, Long.MAX_VALUE - nanos) + nanos), clocks);
    }

    /** The view for times that become due {@code nanos} early. */
    public Deadlines aheadBy(long nanos) {
        return new Deadlines(nowNanos + nanos, time -> timer.accept(time - nanos), clocks);
    }

    /** The view for dates that a client or the calendar has set: a log that is ahead must not reach them early. */
    public Deadlines byClock() {
        return behind(clocks.epochNanos);
    }

    /** The view for what is deleted for its age. */
    public Deadlines byAge() {
        return behind(clocks.ageNanos);
    }

    private Deadlines behind(long timeNanos) {
        if (nowNanos - timeNanos <= CLOSE_NANOS) {
            return this;
        }
        // The distance can shrink at any moment.
        timer.accept(nowNanos + CLOSE_NANOS);
        return delayedBy(nowNanos - timeNanos);
    }
}
