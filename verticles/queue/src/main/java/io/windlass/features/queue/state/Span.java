package io.windlass.features.queue.state;

import java.util.stream.LongStream;

/**
 * A range of messages that a group has polled but not acknowledged.
 *
 * @param from the first offset
 * @param to the end offset, exclusive
 * @param deliveries the delivery count
 * @param visibleAtNanos the end of the visibility timeout; 0 for immediately
 * @param isLast whether the timeout dead-letters the messages instead of redelivering them
 * @param isBack whether they are redriven dead letters, which do not hold back the committed offset
 */
public record Span(long from, long to, int deliveries, long visibleAtNanos, boolean isLast, boolean isBack) {
    /** Creates an undelivered span of new or redriven messages. */
    public static Span of(long from, long to, boolean isBack) {
        return new Span(from, to, 0, 0, false, isBack);
    }

    long count() {
        return to - from;
    }

    public LongStream offsets() {
        return LongStream.range(from, to);
    }

    boolean contains(long offset) {
        return from <= offset && offset < to;
    }

    public Span between(long first, long end) {
        return new Span(first, end, deliveries, visibleAtNanos, isLast, isBack);
    }

    public Span visibleAt(long timeNanos) {
        return new Span(from, to, deliveries, timeNanos, isLast, isBack);
    }

    /** Counts a delivery, and marks it as the last if it reaches {@code deliveriesMax}. */
    public Span delivered(long visibleNanos, int deliveriesMax) {
        int more = deliveries + 1;
        return new Span(from, to, more, visibleNanos, more >= deliveriesMax, isBack);
    }

    /** Whether a poll may deliver the messages. */
    boolean isVisible(long nowNanos) {
        return visibleAtNanos <= nowNanos && !isLast;
    }

    /** Whether the last delivery has timed out. */
    public boolean isDead(long nowNanos) {
        return isLast && visibleAtNanos <= nowNanos;
    }
}
