package io.windlass.base.retry;

import java.util.function.LongUnaryOperator;

/**
 * The pause before another attempt: doubled after each failure, up to a limit. Replayed events store the results, so
 * these never change.
 *
 * @param firstMillis the pause after the first failure
 * @param lastMillis the longest pause
 */
public record Backoff(long firstMillis, long lastMillis) {
    /** The pause after {@code failed} failures in a row. */
    public long millis(int failed) {
        int doublings = Math.max(0, Math.min(failed - 1, Long.numberOfLeadingZeros(firstMillis) - 1));
        return Math.min(firstMillis << doublings, lastMillis);
    }

    /**
     * A pause of which half is random, so that callers that failed together do not retry together.
     *
     * @param random draws a number from 0 up to its argument, exclusive
     */
    public long millis(int failed, LongUnaryOperator random) {
        long half = millis(failed) / 2;
        return half + random.applyAsLong(half + 1);
    }

    /** {@link #millis(int)} in nanoseconds. */
    public long nanos(int failed) {
        return millis(failed) * 1_000_000;
    }
}
