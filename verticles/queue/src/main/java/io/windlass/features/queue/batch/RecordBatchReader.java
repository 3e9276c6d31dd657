package io.windlass.features.queue.batch;

import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decodes the messages of a Kafka record batch from untrusted bytes, one at a time. Each begins
 * with {@link #next}, and is then skipped or decoded.
 */
public final class RecordBatchReader implements AutoCloseable {
    /** The copies of a message on its way to a client of HTTP: bytes, text and JSON. */
    public static final int COPIES = 4;

    private static final int HEADERS_MAX = 10_000;

    /** Room for a key and a value of the sizes that HTTP takes, however small the heap is. */
    private static final int MESSAGE_BYTES_MIN = 2 * Batch.BYTES_MAX;

    private final RecordStream in;
    private final long firstTimeMillis;
    private final Batch batch;

    /** The end of the current record. */
    private int end;

    private int index = -1;

    /** Whether the start of the current record was read, up to its key. */
    private boolean hasHead;

    private long timeMillis;
    private long storedDelta;
    private boolean hasKeys = true;

    /** As much of a record as compaction needs. */
    public record Outline(Optional<ByteBuffer> key, boolean hasValue) {}

    public RecordBatchReader(Batch batch, Unpacker unpacker) throws BatchException {
        this.in = new RecordStream(batch, unpacker);
        this.batch = batch;
        this.firstTimeMillis = batch.bytes().getLong(Batch.FIRST_TIME);
    }

    /**
     * The size of the largest message that can be decoded within the memory of {@code unpacker}.
     */
    public static int messageBytesMax(Unpacker unpacker) {
        return (int) Math.min(
                Unpacker.BYTES_MAX,
                Math.max(MESSAGE_BYTES_MIN, unpacker.memory().limit() / COPIES));
    }

    /**
     * Checks that a batch has exactly the records that it announces, with consecutive offsets, and
     * that each can be decoded. It creates no object for a record, and notes in the batch whether
     * all have keys.
     *
     * @return the highest timestamp of the records
     */
    public static long check(Batch batch, Unpacker unpacker) throws BatchException {
        long maxMillis = -1;
        try (RecordBatchReader reader = new RecordBatchReader(batch, unpacker)) {
            for (int index = 0; index < batch.count(); index++) {
                reader.next();
                maxMillis = Math.max(maxMillis, reader.check());
            }
            if (!reader.in.isAtEnd()) {
                throw BatchException.invalid("the batch has more records than it says");
            }
            batch.noteKeys(reader.hasKeys);
        }
        return maxMillis;
    }

    /** Checks the current record, and returns its timestamp. */
    private long check() throws BatchException {
        readHead();
        if (storedDelta != index) {
            throw BatchException.invalid("the offsets of the records are not consecutive");
        }
        int keyBytes = length();
        if (keyBytes > Unpacker.BYTES_MAX) {
            // Compaction holds a key in memory.
            throw BatchException.tooLarge("a key", Unpacker.BYTES_MAX);
        }
        hasKeys &= keyBytes >= 0;
        in.skip(keyBytes);
        in.skip(length());
        for (int left = headerCount(); left > 0; left--) {
            in.skip(nameLength());
            in.skip(length());
        }
        if (in.position() != end) {
            throw BatchException.invalid("a record has another length than it says");
        }
        return timeMillis;
    }

    /** Begins the next record, and returns its size in bytes. */
    public int next() throws BatchException {
        long length = in.number();
        if (length < 0) {
            throw BatchException.invalid("a record has a negative length");
        }
        if (length > Unpacker.UNPACKED_BYTES_MAX) {
            throw BatchException.tooLarge("a batch", Unpacker.UNPACKED_BYTES_MAX);
        }
        end = in.position() + (int) length;
        index++;
        hasHead = false;
        return (int) length;
    }

    private void readHead() throws BatchException {
        if (!hasHead) {
            in.skip(1);
            timeMillis = firstTimeMillis + in.number();
            storedDelta = in.number();
            hasHead = true;
        }
    }

    /**
     * The distance of the current record from the base offset. Earlier versions did not check it in
     * compressed batches, so it is read only where compaction has left gaps.
     */
    public long offsetDelta() throws BatchException {
        readHead();
        return batch.count() == batch.offsets() ? index : storedDelta;
    }

    /** Reads the key of the current record, and passes over the rest. */
    public Outline outline() throws BatchException {
        readHead();
        Outline outline = new Outline(bytes(), length() >= 0);
        skip();
        return outline;
    }

    /** Writes the current record, of which nothing was read, as it is. */
    void copyTo(OutputStream out) throws BatchException, IOException {
        int length = end - in.position();
        int rest = length << 1;
        for (; rest >= 0x80; rest >>>= 7) {
            out.write(rest | 0x80);
        }
        out.write(rest);
        in.copyTo(out, length);
    }

    /** Passes over the rest of the current record. */
    public void skip() throws BatchException {
        if (in.position() > end) {
            throw BatchException.invalid("a record has another length than it says");
        }
        in.skip(end - in.position());
    }

    /** The timestamp of the current record. */
    public long timestampMillis() throws BatchException {
        readHead();
        return batch.hasAppendTime() ? batch.maxTimestampMillis() : timeMillis;
    }

    /** Decodes the current record. */
    public KeyedValue message() throws BatchException {
        long time = timestampMillis();
        Optional<ByteBuffer> key = bytes();
        Optional<ByteBuffer> value = bytes();
        List<KeyedValue.Header> headers = new ArrayList<>();
        for (int left = headerCount(); left > 0; left--) {
            String name = StandardCharsets.UTF_8.decode(in.take(nameLength())).toString();
            headers.add(new KeyedValue.Header(name, bytes()));
        }
        skip();
        return new KeyedValue(time, key, value, headers);
    }

    /** Decodes the time of the current record, and its key unless that is large. No further record can be read. */
    public KeyedValue withoutContent() throws BatchException {
        long time = timestampMillis();
        int length = length();
        Optional<ByteBuffer> key =
                length < 0 || length > Batch.BYTES_MAX ? Optional.empty() : Optional.of(in.take(length));
        return new KeyedValue(time, key, Optional.empty(), List.of());
    }

    /** The bytes that were decompressed so far. */
    public int position() {
        return in.position();
    }

    private int headerCount() throws BatchException {
        long count = in.number();
        if (count < 0 || count > HEADERS_MAX) {
            throw BatchException.invalid("a message may have " + HEADERS_MAX + " headers");
        }
        return (int) count;
    }

    private Optional<ByteBuffer> bytes() throws BatchException {
        int length = length();
        return length < 0 ? Optional.empty() : Optional.of(in.take(length));
    }

    private int nameLength() throws BatchException {
        int length = length();
        if (length < 0) {
            throw BatchException.invalid("a header has no name");
        }
        return length;
    }

    /** The length of a field within the current record; -1 for null. */
    private int length() throws BatchException {
        long length = in.number();
        if (length > end - in.position()) {
            throw BatchException.invalid("a field is longer than its record");
        }
        return (int) Math.max(-1, length);
    }

    @Override
    public void close() throws BatchException {
        in.close();
    }
}
