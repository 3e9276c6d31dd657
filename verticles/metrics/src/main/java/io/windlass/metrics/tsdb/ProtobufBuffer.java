package io.windlass.metrics.tsdb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing byte buffer that writes the number formats of Protocol Buffers. */
public final class ProtobufBuffer {
    private static final int LENGTH_BYTES = 5;

    private byte[] bytes = new byte[256];
    private int length;

    public int length() {
        return length;
    }

    void clear() {
        length = 0;
    }

    public ProtobufBuffer put(int value) {
        room(1);
        bytes[length++] = (byte) value;
        return this;
    }

    public ProtobufBuffer put(byte[] all) {
        return put(all, all.length);
    }

    ProtobufBuffer put(ProtobufBuffer other) {
        return put(other.bytes, other.length);
    }

    private ProtobufBuffer put(byte[] source, int count) {
        room(count);
        System.arraycopy(source, 0, bytes, length, count);
        length += count;
        return this;
    }

    public ProtobufBuffer varint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            put((int) rest | 0x80);
            rest >>>= 7;
        }
        return put((int) rest);
    }

    /** Appends a field of bytes, or an embedded message. */
    public ProtobufBuffer field(int tag, byte[] value) {
        return put(tag).varint(value.length).put(value);
    }

    public ProtobufBuffer field(int tag, String text) {
        return field(tag, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Begins an embedded message of unknown length; returns the argument for {@link #end}. */
    public int begin(int tag) {
        put(tag).put(new byte[LENGTH_BYTES]);
        return length;
    }

    /** Writes the length of the message that began at {@code start}, as a padded varint. */
    public void end(int start) {
        for (int i = 0; i < LENGTH_BYTES; i++) {
            int more = i < LENGTH_BYTES - 1 ? 0x80 : 0;
            bytes[start - LENGTH_BYTES + i] = (byte) (((length - start) >>> (7 * i) & 0x7F) | more);
        }
    }

    /** The bytes that a varint takes. */
    static int width(long value) {
        return Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(value) + 6) / 7);
    }

    /** Appends a number of eight bytes, the lowest first. */
    public ProtobufBuffer fixed(double value) {
        return fixedBits(Double.doubleToRawLongBits(value));
    }

    public ProtobufBuffer fixedBits(long bits) {
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            put((int) (bits >>> shift));
        }
        return this;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    private void room(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
        }
    }
}
