package io.windlass.features.queue.state;

/**
 * The location of a batch of messages in the log.
 *
 * @param offset of its first message
 * @param sequence the sequence of the event that contains it
 * @param part its index in that event
 * @param bytes its size
 * @param timeNanos when it was appended to its partition, in whole milliseconds
 */
public record BatchLocation(long offset, long sequence, int part, int bytes, long timeNanos) {
    public static final long NANOS_PER_MILLI = 1_000_000;

    /** The placeholder for the oldest batch of an empty partition. */
    static final BatchLocation NONE = new BatchLocation(0, 0, 0, 0, 0);

    long timeMillis() {
        return timeNanos / NANOS_PER_MILLI;
    }

    /** A client's time in nanoseconds since 1970, clamped to the range of a long. */
    public static long nanos(long millis) {
        return Math.max(0, Math.min(millis, Long.MAX_VALUE / NANOS_PER_MILLI)) * NANOS_PER_MILLI;
    }
}
