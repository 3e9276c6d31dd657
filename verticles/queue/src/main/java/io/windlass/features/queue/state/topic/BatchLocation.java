package io.windlass.features.queue.state.topic;

/**
 * The location of a batch of messages in the log.
 *
 * @param offset the first that it stands for; compaction may have removed the messages from there
 *     on
 * @param sequence the sequence of the event that contains it
 * @param part its index in that event
 * @param bytes its size
 * @param timeNanos when it was appended to its partition, in whole milliseconds
 * @param tag {@link #PLAIN}, {@link #MARKER}, {@link #ABORTED}, or a higher number that its
 *     transaction had while it was open
 */
public record BatchLocation(long offset, long sequence, int part, int bytes, long timeNanos, int tag) {
    public static final long NANOS_PER_MILLI = 1_000_000;

    static final int PLAIN = 0;
    public static final int MARKER = 1;
    public static final int ABORTED = 2;

    /** The placeholder for the oldest batch of an empty partition. */
    public static final BatchLocation NONE = new BatchLocation(0, 0, 0, 0, 0);

    /** The location of a batch outside any transaction. */
    public BatchLocation(long offset, long sequence, int part, int bytes, long timeNanos) {
        this(offset, sequence, part, bytes, timeNanos, PLAIN);
    }

    public BatchLocation tagged(int other) {
        return new BatchLocation(offset, sequence, part, bytes, timeNanos, other);
    }

    public boolean isAborted() {
        return tag == ABORTED;
    }

    /** Whether readers get its messages once its offset is stable. */
    public boolean isVisible() {
        return tag != MARKER && tag != ABORTED;
    }

    public long timeMillis() {
        return timeNanos / NANOS_PER_MILLI;
    }

    /** A client's time in nanoseconds since 1970, clamped to the range of a long. */
    public static long nanos(long millis) {
        return Math.max(0, Math.min(millis, Long.MAX_VALUE / NANOS_PER_MILLI)) * NANOS_PER_MILLI;
    }
}
