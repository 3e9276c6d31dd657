package io.windlass.features.queue.batch;

import io.windlass.kernel.spi.queue.KeyedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Writes messages as a record batch of Kafka, see {@link Batch}. */
public final class BatchWriter {
    private static final int VARINT_BYTES_MAX = 5;
    private static final int VARLONG_BYTES_MAX = 10;
    private static final int MESSAGE_BYTES = 1 + 2 * VARLONG_BYTES_MAX + 3 * VARINT_BYTES_MAX;

    private final ByteBuffer out;

    private BatchWriter(int bytesMax) {
        this.out = ByteBuffer.allocate(bytesMax);
    }

    /** Encodes one or more messages as a batch without a producer id. */
    public static Batch write(List<KeyedValue> messages) {
        int bytesMax =
                Batch.HEAD + messages.stream().mapToInt(BatchWriter::bytesMax).sum();
        return new BatchWriter(bytesMax).all(messages);
    }

    /** An upper bound of the bytes that a message adds to a batch. */
    public static int bytesMax(KeyedValue message) {
        int bytes = MESSAGE_BYTES + length(message.key()) + length(message.value());
        for (KeyedValue.Header header : message.headers()) {
            // A char takes at most three bytes in UTF-8.
            bytes += 2 * VARINT_BYTES_MAX + 3 * header.name().length() + length(header.value());
        }
        return bytes;
    }

    private static int length(Optional<ByteBuffer> bytes) {
        return bytes.map(ByteBuffer::remaining).orElse(0);
    }

    private Batch all(List<KeyedValue> messages) {
        long first = messages.get(0).timeMillis();
        out.position(Batch.HEAD);
        for (int i = 0; i < messages.size(); i++) {
            add(messages.get(i), i, first);
        }
        int end = out.position();
        long newest = messages.stream().mapToLong(KeyedValue::timeMillis).max().orElseThrow();
        out.put(Batch.MAGIC, Batch.VERSION)
                .putInt(Batch.LAST_DELTA, messages.size() - 1)
                .putLong(Batch.FIRST_TIME, first)
                .putLong(Batch.MAX_TIME, newest)
                .putLong(Batch.PRODUCER, Batch.NO_PRODUCER)
                .putShort(Batch.PRODUCER_EPOCH, (short) -1)
                .putInt(Batch.PRODUCER_SEQUENCE, -1)
                .putInt(Batch.COUNT, messages.size());
        Batch batch = Batch.sealed(ByteBuffer.wrap(Arrays.copyOf(out.array(), end)));
        batch.noteKeys(messages.stream().allMatch(message -> message.key().isPresent()));
        return batch;
    }

    private void add(KeyedValue message, int index, long firstTime) {
        BatchWriter body = new BatchWriter(bytesMax(message));
        body.out.put((byte) 0);
        body.number(message.timeMillis() - firstTime);
        body.number(index);
        body.bytes(message.key());
        body.bytes(message.value());
        body.number(message.headers().size());
        for (KeyedValue.Header header : message.headers()) {
            body.bytes(Optional.of(StandardCharsets.UTF_8.encode(header.name())));
            body.bytes(header.value());
        }
        body.out.flip();
        number(body.out.remaining());
        out.put(body.out);
    }

    private void bytes(Optional<ByteBuffer> value) {
        if (value.isEmpty()) {
            number(-1);
        } else {
            number(value.get().remaining());
            out.put(value.get().duplicate());
        }
    }

    /** Writes a zigzag varint. */
    private void number(long value) {
        long rest = value << 1 ^ value >> 63;
        while ((rest & ~0x7FL) != 0) {
            out.put((byte) ((rest & 0x7F) | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }
}
