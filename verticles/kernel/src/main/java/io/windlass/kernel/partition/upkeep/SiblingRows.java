package io.windlass.kernel.partition.upkeep;

/**
 * Estimates the rows of its sibling that the child of a split still has to free. They count like a cache, so that
 * nobody is refused because both children have them. Used on the partition's loop.
 */
final class SiblingRows {
    /** A child that frees less than this fraction of them in a period has finished: the rest are its own. */
    private static final int STEPS = 256;

    static final long PERIOD_NANOS = 30_000_000_000L;

    private final long stepBytes;
    private long bytes;
    private long measuredBytes;
    private long bytesAtStep;
    private long stepNanos;

    /** {@code inheritedBytes} are the lasting bytes of the parent, or 0. */
    SiblingRows(long inheritedBytes, long nowNanos) {
        this.measuredBytes = inheritedBytes;
        this.bytes = inheritedBytes / 2;
        this.bytesAtStep = bytes;
        this.stepBytes = bytes / STEPS;
        this.stepNanos = nowNanos;
    }

    /** Their part of the {@code lastingBytes} that the child has now. */
    long among(long lastingBytes, long nowNanos) {
        bytes = Math.max(0, bytes - Math.max(0, measuredBytes - lastingBytes));
        measuredBytes = lastingBytes;
        if (bytesAtStep - bytes > stepBytes) {
            bytesAtStep = bytes;
            stepNanos = nowNanos;
        } else if (nowNanos - stepNanos >= PERIOD_NANOS) {
            bytes = 0;
        }
        return bytes;
    }
}
