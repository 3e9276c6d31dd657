package io.windlass.base.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A little-endian byte reader over a buffer it does not own.
 *
 * <p>Reading past the end throws {@link BufferUnderflowException}; callers that read untrusted
 * bytes (a network, a damaged file) check lengths or the checksum first.
 */
public final class Source {
    private final ByteBuffer bytes;
    private boolean isShared;

    /** A reader from the buffer's position to its limit. */
    public Source(ByteBuffer bytes) {
        this.bytes = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** A reader over a whole array. */
    public Source(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    /** A reader over an array that never changes, so that {@link #buffer} need not copy. */
    public static Source sharing(byte[] bytes) {
        return sharing(ByteBuffer.wrap(bytes));
    }

    /** A reader whose {@link #buffer}s are valid as long as {@code bytes} stay unchanged. */
    public static Source sharing(ByteBuffer bytes) {
        Source source = new Source(bytes);
        source.isShared = true;
        return source;
    }

    /** Bytes not yet read. */
    public int remaining() {
        return bytes.remaining();
    }

    /** Bytes read so far. */
    public int position() {
        return bytes.position();
    }

    /** Moves to an absolute offset inside the buffer. */
    public void position(int offset) {
        bytes.position(offset);
    }

    /** Reads 8 bits, 0 to 255. */
    public int u8() {
        return bytes.get() & 0xFF;
    }

    /** Reads 16 bits, 0 to 65,535. */
    public int u16() {
        return bytes.getShort() & 0xFFFF;
    }

    /** Reads 32 bits. */
    public int u32() {
        return bytes.getInt();
    }

    /** Reads 64 bits. */
    public long u64() {
        return bytes.getLong();
    }

    /** See {@link Sink#varint}. */
    public long varint() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    /** See {@link Sink#zigzag}. */
    public long zigzag() {
        long value = varint();
        return (value >>> 1) ^ -(value & 1);
    }

    /** Reads 128 bits, high half first. */
    public Id128 u128() {
        long high = bytes.getLong();
        return new Id128(high, bytes.getLong());
    }

    /** Reads {@code count} bytes. */
    public byte[] raw(int count) {
        if (count > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] target = new byte[count];
        bytes.get(target);
        return target;
    }

    /** Reads {@code count} bytes as a big-endian buffer, which must not be modified. */
    public ByteBuffer buffer(int count) {
        if (!isShared || count > bytes.remaining()) {
            return ByteBuffer.wrap(raw(count));
        }
        ByteBuffer part = bytes.slice(position(), count);
        position(position() + count);
        return part;
    }

    /** Reads a 16-bit length and as many bytes. */
    public byte[] blob() {
        return raw(u16());
    }

    /** Reads a 16-bit length and as many bytes of UTF-8. */
    public String text() {
        return new String(blob(), StandardCharsets.UTF_8);
    }

    /** Reads a 32-bit length and as many bytes. */
    public byte[] longBlob() {
        return raw(u32());
    }

    /** Reads a 32-bit length and as many bytes of UTF-8. */
    public String longText() {
        return new String(longBlob(), StandardCharsets.UTF_8);
    }

    /** Reads {@code count} items into a modifiable list. */
    public <T> List<T> list(int count, Function<Source, T> item) {
        List<T> items = new ArrayList<>(Math.min(count, remaining()));
        for (int i = 0; i < count; i++) {
            items.add(item.apply(this));
        }
        return items;
    }

    /** Passes over {@code count} bytes, and returns their offset. */
    public int skip(int count) {
        int at = position();
        position(at + count);
        return at;
    }

    /** The bytes between two absolute offsets. It keeps its position. */
    public byte[] copy(int from, int to) {
        byte[] target = new byte[to - from];
        bytes.get(from, target);
        return target;
    }
}
