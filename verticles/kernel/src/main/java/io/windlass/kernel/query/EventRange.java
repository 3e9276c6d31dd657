package io.windlass.kernel.query;

/**
 * Consecutive events, some of which are needed. Rows may hold it, so its components never change.
 *
 * @param first the sequence of the first one
 * @param last the sequence of the last one
 * @param bytes about the size of the needed ones in the log
 */
public record EventRange(long first, long last, long bytes) {
    /** The number of its events. */
    public long length() {
        return last - first + 1;
    }

    /**
     * The part from {@code from} to {@code to}, which must overlap it, with its share of the bytes.
     */
    public EventRange within(long from, long to) {
        EventRange part = new EventRange(Math.max(first, from), Math.min(last, to), 0);
        return new EventRange(part.first, part.last, (long) ((double) bytes * part.length() / length()));
    }
}
