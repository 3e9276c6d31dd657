package io.windlass.kernel.partition.upkeep;

/**
 * The largest size of a partition's rows since its newest snapshot. A restart replays through it while the other
 * partitions load, so freed memory goes to them only after the next snapshot. Used on the partition's loop.
 */
final class ReplayPeak {
    /** The heap has room beyond the pool for a peak that is higher by this fraction and these bytes. */
    private static final int SLACK_SHARE = 16;

    private static final long SLACK_BYTES = 2 << 20;

    /** Rows that have not shrunk for so long have finished. */
    private static final long STEADY_NANOS = 1_000_000_000;

    private final Peak all = new Peak();

    /** Without the {@link SiblingRows}, for which the split has checked the room. */
    private final Peak own = new Peak();

    private long checkedBytes;
    private long checkedNanos;

    private static final class Peak {
        private long now;
        private long sinceSnapshot;
        private long sinceCut;

        void note(long bytes) {
            now = bytes;
            sinceSnapshot = Math.max(sinceSnapshot, bytes);
            sinceCut = Math.max(sinceCut, bytes);
        }

        long excess() {
            return Math.max(0, sinceSnapshot - now - now / SLACK_SHARE - SLACK_BYTES);
        }
    }

    /** Notes the lasting bytes, and returns those that the pool must hold for the partition. */
    long held(long lastingBytes, long siblingBytes) {
        all.note(lastingBytes);
        own.note(lastingBytes - siblingBytes);
        return own.now + own.excess();
    }

    /** Whether a snapshot would free memory. While rows shrink, one is due for each half. */
    boolean isSnapshotDue(long nowNanos) {
        if (all.excess() == 0 || all.now < checkedBytes - checkedBytes / 1_024) {
            checkedBytes = all.now;
            checkedNanos = nowNanos;
        }
        return all.excess() > all.now || nowNanos - checkedNanos >= STEADY_NANOS;
    }

    void snapshotBegun() {
        all.sinceCut = all.now;
        own.sinceCut = own.now;
    }

    void snapshotWritten() {
        all.sinceSnapshot = all.sinceCut;
        own.sinceSnapshot = own.sinceCut;
    }
}
