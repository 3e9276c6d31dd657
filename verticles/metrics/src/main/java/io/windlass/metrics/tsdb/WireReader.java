package io.windlass.metrics.tsdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads a message of Protocol Buffers field by field, within its bounds: whatever the bytes are,
 * they end in a value or a {@link WireException}.
 */
public final class WireReader {
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int BYTES = 2;
    private static final int FIXED_32 = 5;

    private final byte[] bytes;
    private final int end;
    private int at;

    public WireReader(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.at = start;
        this.end = end;
    }

    public boolean hasNext() {
        return at < end;
    }

    int remaining() {
        return end - at;
    }

    /** The place of the next byte. */
    public int position() {
        return at;
    }

    /** The number and the type of the next field, as one byte has them. */
    public int tag() {
        return (int) varint();
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            need(1);
            byte next = bytes[at++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new WireException("the message has a varint that is too long");
    }

    public double fixedDouble() {
        need(Long.BYTES);
        long bits = (long) WORD.get(bytes, at);
        at += Long.BYTES;
        return Double.longBitsToDouble(bits);
    }

    /** The message within this one that begins here. */
    public WireReader message() {
        int length = length();
        at += length;
        return new WireReader(bytes, at - length, at);
    }

    public String text() {
        int length = length();
        at += length;
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, at - length, length))
                    .toString();
        } catch (CharacterCodingException notText) {
            throw new WireException("the message has a text that is not UTF-8");
        }
    }

    /** Skips the value of a field. */
    public void skip(int tag) {
        switch (tag & 7) {
            case VARINT -> varint();
            case FIXED_64 -> move(Long.BYTES);
            case BYTES -> move(length());
            case FIXED_32 -> move(Integer.BYTES);
            default -> throw new WireException("the message has a field of an unknown type");
        }
    }

    private int length() {
        long length = varint();
        if (length < 0 || length > end - at) {
            throw new WireException("the message ends within a field");
        }
        return (int) length;
    }

    private void move(int count) {
        need(count);
        at += count;
    }

    private void need(int count) {
        if (end - at < count) {
            throw new WireException("the message ends within a field");
        }
    }
}
