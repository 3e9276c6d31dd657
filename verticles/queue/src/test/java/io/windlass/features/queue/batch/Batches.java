package io.windlass.features.queue.batch;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Makes and reads batches as Kafka's clients do; gzip is the only codec. */
public final class Batches {
    private Batches() {}

    /** An unpacker with so many bytes of memory. */
    public static Unpacker unpacker(long bytes) {
        return new Gzip(new MemoryPool("batches", bytes), true);
    }

    /** An unpacker for which whatever it compresses is too large. */
    public static Unpacker withoutRoomToPack() {
        return new Gzip(new MemoryPool("batches", 1 << 20), false);
    }

    private record Gzip(MemoryPool memory, boolean hasRoom) implements Unpacker {
        @Override
        public Unpacker caching() {
            return this;
        }

        @Override
        public InputStream open(int codec, ByteBuffer packed) throws IOException {
            return new GZIPInputStream(new ByteArrayInputStream(Bytes.array(packed)));
        }

        @Override
        public OutputStream pack(int codec, OutputStream target) throws IOException {
            if (!hasRoom) {
                throw new IOException("too large");
            }
            return new GZIPOutputStream(target);
        }

        @Override
        public long bufferBytes(int codec, ByteBuffer packed) {
            return 0;
        }
    }

    /** The messages up to the first damaged one. */
    public static List<KeyedValue> messages(Batch batch) {
        List<KeyedValue> messages = new ArrayList<>();
        try (RecordBatchReader reader = new RecordBatchReader(batch, Unpacker.NONE)) {
            while (messages.size() < batch.count()) {
                reader.next();
                messages.add(reader.message());
            }
        } catch (BatchException damaged) {
            return messages;
        }
        return messages;
    }

    /** A batch of equal messages with a value of zeros and empty headers. */
    public static Batch of(int count, int valueBytes, int headers) {
        KeyedValue.Header header = new KeyedValue.Header("", Optional.empty());
        KeyedValue message = new KeyedValue(
                1,
                Optional.empty(),
                Optional.of(ByteBuffer.allocate(valueBytes)),
                Collections.nCopies(headers, header));
        return BatchWriter.write(Collections.nCopies(count, message));
    }

    /** The same records compressed, under a header that announces {@code count} of them. */
    public static Batch gzipped(Batch plain, int count) {
        byte[] bytes = Bytes.array(plain.bytes());
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(bytes, 0, Batch.HEAD);
        try (GZIPOutputStream records = new GZIPOutputStream(all)) {
            records.write(bytes, Batch.HEAD, bytes.length - Batch.HEAD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return announcing(all, count);
    }

    /** A compressed batch of messages of a million zeros each, which is never in memory as a whole. */
    public static Batch gzippedMegabytes(int count) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(of(1, 0, 0).bytes().array(), 0, Batch.HEAD);
        // The last zero is the count of headers.
        byte[] value = new byte[1_000_001];
        try (GZIPOutputStream records = new GZIPOutputStream(all)) {
            for (int index = 0; index < count; index++) {
                byte[] head = varints(0, 0, index, -1, value.length - 1);
                records.write(varints(head.length + value.length));
                records.write(head);
                records.write(value);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return announcing(all, count);
    }

    private static byte[] varints(int... numbers) {
        Sink sink = new Sink(32);
        IntStream.of(numbers).forEach(sink::zigzag);
        return sink.toBytes();
    }

    private static Batch announcing(ByteArrayOutputStream all, int count) {
        ByteBuffer batch = ByteBuffer.wrap(all.toByteArray());
        batch.putInt(Batch.LENGTH, all.size() - Batch.AFTER_LENGTH).putShort(Batch.ATTRIBUTES, (short) 1);
        return summed(batch.putInt(Batch.COUNT, count).putInt(Batch.LAST_DELTA, count - 1));
    }

    /** A copy with one other byte, and the checksum that fits it. */
    public static Batch changed(Batch batch, int index, int value) {
        return summed(ByteBuffer.wrap(Bytes.array(batch.bytes()).clone()).put(index, (byte) value));
    }

    private static Batch summed(ByteBuffer batch) {
        int crc = Hashes.crc32c(Bytes.array(batch), Batch.ATTRIBUTES, batch.capacity() - Batch.ATTRIBUTES);
        return new Batch(batch.putInt(Batch.CRC, crc));
    }

    /** The pieces of a fetch in one buffer. */
    public static ByteBuffer joined(List<ByteBuffer> pieces) {
        ByteBuffer all = ByteBuffer.allocate(
                pieces.stream().mapToInt(ByteBuffer::remaining).sum());
        pieces.forEach(piece -> all.put(piece.duplicate()));
        return all.flip();
    }

    /**
     * A copy that a producer sends in a transaction; {@code number} is that of its first message.
     */
    public static Batch transactional(Batch plain, long producer, int epoch, int number) {
        return Batch.sealed(plain.copy()
                .putShort(Batch.ATTRIBUTES, (short) (plain.codec() | Batch.TRANSACTIONAL))
                .putLong(Batch.PRODUCER, producer)
                .putShort(Batch.PRODUCER_EPOCH, (short) epoch)
                .putInt(Batch.PRODUCER_SEQUENCE, number));
    }

    /** The same for an idempotent producer without transactions. */
    public static Batch idempotent(Batch plain, long producer, int number) {
        return Batch.sealed(
                transactional(plain, producer, 0, number).copy().putShort(Batch.ATTRIBUTES, (short) plain.codec()));
    }

    /** Whether consumers pass over a batch because it is a marker. */
    public static boolean isControl(Batch batch) {
        return (batch.bytes().getShort(Batch.ATTRIBUTES) & Batch.CONTROL) != 0;
    }
}
