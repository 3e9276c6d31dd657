package io.windlass.features.wallet.saga;

/** A reusable view of an {@link OpenTransfer} and its bytes, which are valid until another one is read. */
public final class OpenEntry {
    private long sequence;
    private long timeNanos;
    private byte[] bytes = {};
    private int start;
    private int end;

    @SuppressWarnings("ReferenceEquality")
    void set(long newSequence, long newTimeNanos, byte[] array, int from, int to) {
        sequence = newSequence;
        timeNanos = newTimeNanos;
        // Storing a reference incurs a GC write barrier.
        if (bytes != array) {
            bytes = array;
        }
        start = from;
        end = to;
    }

    /** The sequence of its first event. */
    public long sequence() {
        return sequence;
    }

    public long timeNanos() {
        return timeNanos;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int start() {
        return start;
    }

    public int end() {
        return end;
    }
}
