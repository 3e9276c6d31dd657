package io.windlass.edge.disk;

/** Tracks whether the logs of a disk have lately received most bytes in large writes. Any thread. */
final class WriteSizes {
    /** From this size on, writing zeros first costs more than it saves in the sync. */
    static final int LARGE_BYTES = 64 << 10;

    private static final long WINDOW_BYTES = 4 << 20;

    /** The bytes of large writes minus those of small ones, kept within the window. */
    private long lead;

    synchronized void add(int bytes) {
        lead = bytes >= LARGE_BYTES ? Math.min(WINDOW_BYTES, lead + bytes) : Math.max(0, lead - bytes);
    }

    synchronized boolean areLarge() {
        return lead > WINDOW_BYTES / 2;
    }
}
