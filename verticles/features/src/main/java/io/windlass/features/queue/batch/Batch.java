package io.windlass.features.queue.batch;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.nio.ByteBuffer;

/**
 * A Kafka record batch of version 2. It is stored and served as received, except for the base
 * offset and leader epoch, which the checksum does not cover.
 *
 * <pre>
 *    0        8        12      16      17    21           23
 *   +--------+--------+-------+-------+-----+------------+------------------+
 *   | offset | length | epoch | magic | crc | attributes | last offset-first|
 *   +--------+--------+-------+-------+-----+------------+------------------+
 *    27           35         43         51      53         57      61
 *   +------------+----------+----------+-------+----------+-------+---------+
 *   | first time | max time | producer | epoch | sequence | count | records |
 *   +------------+----------+----------+-------+----------+-------+---------+
 *
 *   big-endian; length counts what follows it, crc is CRC-32C of what follows that
 * </pre>
 *
 * @see <a href="https://kafka.apache.org/documentation/#recordbatch">Kafka's record batch</a>
 */
public record Batch(ByteBuffer bytes) {
    static final int LENGTH = 8;
    static final int AFTER_LENGTH = 12;
    static final int MAGIC = 16;
    static final int CRC = 17;
    static final int ATTRIBUTES = 21;
    static final int LAST_DELTA = 23;
    static final int FIRST_TIME = 27;
    static final int MAX_TIME = 35;
    static final int PRODUCER = 43;
    static final int PRODUCER_EPOCH = 51;
    static final int PRODUCER_SEQUENCE = 53;
    static final int COUNT = 57;
    public static final int HEAD = 61;
    static final byte VERSION = 2;
    public static final long NO_PRODUCER = -1;

    /** The maximum batch size, which fits comfortably into a log frame. */
    public static final int BYTES_MAX = (1 << 20) + (1 << 16);

    private static final int CODEC = 7;

    /** Zstandard. Higher attributes mark transactions and control batches, which brokers write. */
    private static final int ATTRIBUTES_MAX = 4;

    public static Batch of(byte[] bytes) {
        return new Batch(ByteBuffer.wrap(bytes));
    }

    /** Whether the bytes are exactly one batch with a valid header and checksum. */
    public boolean isSound() {
        int length = size();
        return length > HEAD
                && length <= BYTES_MAX
                && bytes.getInt(LENGTH) == length - AFTER_LENGTH
                && bytes.get(MAGIC) == VERSION
                && Short.toUnsignedInt(bytes.getShort(ATTRIBUTES)) <= ATTRIBUTES_MAX
                && count() > 0
                && bytes.getInt(LAST_DELTA) == count() - 1
                && bytes.getInt(CRC)
                        == Hashes.crc32c(Bytes.array(bytes), ATTRIBUTES, length - ATTRIBUTES);
    }

    public int size() {
        return bytes.capacity();
    }

    /** The number of its messages. */
    public int count() {
        return bytes.getInt(COUNT);
    }

    /** The highest timestamp of its messages. */
    public long maxTimestampMillis() {
        return bytes.getLong(MAX_TIME);
    }

    /** Corrects the highest timestamp in place, as Kafka does: some producers leave it out. */
    public void correctMaxTimestamp(long millis) {
        if (millis != maxTimestampMillis()) {
            bytes.putLong(MAX_TIME, millis);
            bytes.putInt(CRC, Hashes.crc32c(Bytes.array(bytes), ATTRIBUTES, size() - ATTRIBUTES));
        }
    }

    /** The id of an idempotent producer, or {@link #NO_PRODUCER}. */
    public long producer() {
        return bytes.getLong(PRODUCER);
    }

    public int producerEpoch() {
        return bytes.getShort(PRODUCER_EPOCH);
    }

    /** The producer's sequence number of the first message. */
    public int firstNumber() {
        return bytes.getInt(PRODUCER_SEQUENCE);
    }

    /** The sequence number of the last message, which wraps around to 0. */
    public int lastNumber() {
        return firstNumber() + count() - 1 & Integer.MAX_VALUE;
    }

    /** Copies it to the start of {@code target}, with its first offset and the leader epoch 0. */
    public void copyTo(ByteBuffer target, long offset) {
        target.put(0, bytes, 0, size()).putLong(0, offset).putInt(AFTER_LENGTH, 0);
    }

    /** The compression codec, or 0 for none. */
    int codec() {
        return bytes.getShort(ATTRIBUTES) & CODEC;
    }

    boolean isCompressed() {
        return codec() != 0;
    }

    void write(Sink sink) {
        sink.u32(size()).raw(Bytes.array(bytes));
    }

    static Batch read(Source source) {
        return of(source.raw(source.u32()));
    }

    @Override
    public String toString() {
        return count() + " messages in " + size() + " bytes";
    }
}
