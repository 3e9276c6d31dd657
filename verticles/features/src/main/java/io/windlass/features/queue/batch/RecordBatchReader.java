package io.windlass.features.queue.batch;

import io.windlass.kernel.spi.queue.KeyedValue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decodes the messages of a Kafka record batch from untrusted bytes. */
final class RecordBatchReader {
    private static final int HEADERS_MAX = 10_000;

    private final ByteBuffer in;

    private RecordBatchReader(ByteBuffer in) {
        this.in = in;
    }

    /**
     * Decodes the messages up to the first malformed one.
     *
     * @param records the decompressed bytes after the batch header
     */
    static List<KeyedValue> read(ByteBuffer records, int count, long firstTime) {
        RecordBatchReader reader = new RecordBatchReader(records.duplicate());
        List<KeyedValue> messages = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                messages.add(reader.message(firstTime));
            }
        } catch (BufferUnderflowException | IllegalArgumentException broken) {
            return messages;
        }
        return messages;
    }

    /** Whether the bytes are exactly {@code count} records with consecutive offsets. */
    static boolean holds(ByteBuffer records, int count) {
        RecordBatchReader reader = new RecordBatchReader(records.duplicate());
        try {
            for (int i = 0; i < count; i++) {
                if (!reader.skip(i)) {
                    return false;
                }
            }
        } catch (BufferUnderflowException | IllegalArgumentException broken) {
            return false;
        }
        return !reader.in.hasRemaining();
    }

    private boolean skip(int index) {
        int length = (int) number();
        int end = in.position() + length;
        in.get();
        number();
        boolean isSound = number() == index && in.position() < end;
        in.position(end);
        return isSound;
    }

    private KeyedValue message(long firstTime) {
        int length = (int) number();
        int end = in.position() + length;
        in.get();
        long time = firstTime + number();
        number();
        Optional<ByteBuffer> key = bytes();
        Optional<ByteBuffer> value = bytes();
        List<KeyedValue.Header> headers = headers();
        if (end < in.position()) {
            throw new IllegalArgumentException("a message that ends before its end");
        }
        in.position(end);
        return new KeyedValue(time, key, value, headers);
    }

    private List<KeyedValue.Header> headers() {
        long count = number();
        if (count < 0 || count > HEADERS_MAX) {
            throw new IllegalArgumentException("a count of headers");
        }
        List<KeyedValue.Header> headers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ByteBuffer name = bytes().orElseThrow(BufferUnderflowException::new);
            headers.add(
                    new KeyedValue.Header(StandardCharsets.UTF_8.decode(name).toString(), bytes()));
        }
        return headers;
    }

    private Optional<ByteBuffer> bytes() {
        int length = (int) number();
        if (length < 0) {
            return Optional.empty();
        }
        ByteBuffer value = in.slice(in.position(), Math.min(length, in.remaining()));
        in.position(in.position() + length);
        return Optional.of(value);
    }

    private long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value >>> 1 ^ -(value & 1);
            }
        }
        throw new IllegalArgumentException("a number without end");
    }
}
