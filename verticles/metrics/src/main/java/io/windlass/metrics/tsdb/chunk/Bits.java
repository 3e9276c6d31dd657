package io.windlass.metrics.tsdb.chunk;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A bit stream, lowest bit first. Writes grow the buffer; reads need {@link #SLACK} bytes after the
 * last one. Not thread-safe.
 */
public final class Bits {
    /** The bytes behind the end that a read may touch. */
    public static final int SLACK = 8;

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The widest number that fits a word wherever its first bit lies in a byte. */
    private static final int WIDTH_MAX = 56;

    private static final int WIDTH_BITS = 7;

    private byte[] bytes;
    private long at;

    /** An empty stream for writing. */
    public Bits() {
        this.bytes = new byte[256];
    }

    /** A stream that reads {@code bytes} from {@code offset}. */
    public Bits(byte[] bytes, int offset) {
        this.bytes = bytes;
        this.at = 8L * offset;
    }

    /** Empties the stream. */
    public void clear() {
        Arrays.fill(bytes, 0, Math.min(bytes.length, length() + SLACK), (byte) 0);
        at = 0;
    }

    /** The position in bytes, rounded up. */
    public int length() {
        return (int) ((at + 7) >>> 3);
    }

    /** A copy with the slack that readers need. */
    public byte[] toBytes() {
        return Arrays.copyOf(bytes, length() + SLACK);
    }

    /** The backing array; its first {@link #length} bytes are valid. */
    public byte[] array() {
        return bytes;
    }

    /** Goes on at the next whole byte. */
    void align() {
        at = 8L * length();
    }

    /** Appends the lowest bits of a value. */
    public void put(long value, int width) {
        if (width > WIDTH_MAX) {
            put(value, 32);
            put(value >>> 32, width - 32);
            return;
        }
        int index = (int) (at >>> 3);
        if (index + 2 * SLACK > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        long word = (long) WORD.get(bytes, index);
        WORD.set(bytes, index, word | (value & mask(width)) << (at & 7));
        at += width;
    }

    /** Reads {@code width} bits. */
    public long get(int width) {
        if (width > WIDTH_MAX) {
            long low = get(32);
            return low | get(width - 32) << 32;
        }
        long word = (long) WORD.get(bytes, (int) (at >>> 3));
        long value = word >>> (at & 7) & mask(width);
        at += width;
        return value;
    }

    /** Appends the first bytes of an array, from the next whole byte on. */
    void putBytes(byte[] source, int count) {
        align();
        int start = length();
        if (start + count + 2 * SLACK > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, start + count + 2 * SLACK));
        }
        System.arraycopy(source, 0, bytes, start, count);
        at += 8L * count;
    }

    /** Appends a zigzag-encoded number with its width as a prefix. */
    void putNumber(long value) {
        long folded = value << 1 ^ value >> 63;
        int width = width(folded);
        put(width, WIDTH_BITS);
        put(folded, width);
    }

    /** Reads a number that {@link #putNumber} wrote. */
    long getNumber() {
        long folded = get((int) get(WIDTH_BITS));
        return folded >>> 1 ^ -(folded & 1);
    }

    /** The bits that a value without a sign takes. */
    static int width(long value) {
        return Long.SIZE - Long.numberOfLeadingZeros(value);
    }

    private static long mask(int width) {
        return width == 0 ? 0 : -1L >>> (Long.SIZE - width);
    }
}
