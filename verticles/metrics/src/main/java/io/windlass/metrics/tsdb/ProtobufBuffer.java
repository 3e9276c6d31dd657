package io.windlass.metrics.tsdb;

import java.util.Arrays;

/** A growing byte buffer that writes the number formats of Protocol Buffers. */
final class ProtobufBuffer {
    private byte[] bytes = new byte[256];
    private int length;

    int length() {
        return length;
    }

    void clear() {
        length = 0;
    }

    ProtobufBuffer put(int value) {
        room(1);
        bytes[length++] = (byte) value;
        return this;
    }

    ProtobufBuffer put(byte[] all) {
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

    ProtobufBuffer varint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            put((int) rest | 0x80);
            rest >>>= 7;
        }
        return put((int) rest);
    }

    /** The bytes that a varint takes. */
    static int width(long value) {
        return Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(value) + 6) / 7);
    }

    /** Appends a number of eight bytes, the lowest first. */
    ProtobufBuffer fixed(double value) {
        long bits = Double.doubleToRawLongBits(value);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            put((int) (bits >>> shift));
        }
        return this;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    private void room(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
        }
    }
}
