package io.windlass.kernel.effect;

import io.windlass.base.retry.Backoff;

/**
 * The retry state of an outbound request, stored in the request's row.
 *
 * @param attempts the number of attempts that were answered or abandoned
 * @param firstNanos the time the request was created, in nanoseconds since 1970
 * @param nextNanos the time of the next attempt; {@link #NEVER} if there is none
 */
public record Retry(int attempts, long firstNanos, long nextNanos) {
    /** The value of {@code nextNanos} when no attempt is scheduled. */
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * The pauses and the limits of the attempts.
     *
     * @param attemptsMax the maximum number of attempts
     * @param totalNanos the maximum total time before the request is abandoned
     */
    public record Plan(Backoff backoff, int attemptsMax, long totalNanos) {}

    /** The state of a new request, which is due immediately. */
    public static Retry now(long nowNanos) {
        return new Retry(0, nowNanos, nowNanos);
    }

    /** The state after a failed attempt. */
    public Retry again(long nowNanos, Plan plan) {
        long pause = plan.backoff.nanos(attempts + 1);
        boolean isOver = attempts + 1 >= plan.attemptsMax() || nowNanos + pause - firstNanos > plan.totalNanos();
        return new Retry(attempts + 1, firstNanos, isOver ? NEVER : nowNanos + pause);
    }

    /** Returns a copy whose next attempt, if there is one, is not before {@code nanos}. */
    public Retry notBefore(long nanos) {
        return new Retry(attempts, firstNanos, Math.max(nextNanos, nanos));
    }

    /** The state after the final attempt. */
    public Retry done() {
        return new Retry(attempts + 1, firstNanos, NEVER);
    }

    /** Whether no further attempt is scheduled. */
    public boolean isOver() {
        return nextNanos == NEVER;
    }
}
