package io.windlass.kernel.feature;

import io.windlass.base.wire.LittleEndian;

/** A group of consecutive events in a frame, of any features, which are not decoded. Reused for the next group. */
public final class EncodedEvents {
    /** The most events in a group. */
    public static final int CAPACITY = 256;

    /** The head of an event: length u32 | type u16 | version u8 | 0. */
    public static final int HEAD_BYTES = 8;

    private static final int TYPE_AT = 4;
    private static final int VERSION_AT = 6;

    private final byte[] bytes;
    private final int[] starts;
    private final long timeNanos;
    private long firstSequence;
    private int left;
    private int count;

    /** Stands before the first group of a frame. */
    public EncodedEvents(byte[] frame, int events, long firstSequence, long timeNanos) {
        this.timeNanos = timeNanos;
        this.bytes = frame;
        this.starts = new int[Math.min(events, CAPACITY) + 1];
        this.firstSequence = firstSequence;
        this.left = events;
    }

    /** Moves to the next group; false at the end of the frame. */
    public boolean nextGroup() {
        starts[0] = starts[count];
        firstSequence += count;
        count = Math.min(left, CAPACITY);
        left -= count;
        for (int i = 0; i < count; i++) {
            starts[i + 1] = starts[i] + Math.max(HEAD_BYTES, LittleEndian.u32(bytes, starts[i]));
        }
        return count > 0;
    }

    public int count() {
        return count;
    }

    /** The whole frame; must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    public int type(int event) {
        return LittleEndian.u16(bytes, starts[event] + TYPE_AT);
    }

    public int version(int event) {
        return LittleEndian.u8(bytes, starts[event] + VERSION_AT);
    }

    /** The offset of an event's head in {@link #bytes}. */
    public int head(int event) {
        return starts[event];
    }

    /** The offset of its body. */
    public int body(int event) {
        return starts[event] + HEAD_BYTES;
    }

    public long sequence(int event) {
        return firstSequence + event;
    }

    /** The time of all events. */
    public long timeNanos() {
        return timeNanos;
    }
}
