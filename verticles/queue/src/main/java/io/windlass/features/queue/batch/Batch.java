package io.windlass.features.queue.batch;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;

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

    /** The largest batch that is logged in one event. A larger one is logged as {@link Fragment}s and a stub. */
    public static final int BYTES_MAX = (1 << 20) + (1 << 16);

    private static final int CODEC = 7;

    private static final int ZSTANDARD = 4;
    private static final int APPEND_TIME = 8;
    static final int TRANSACTIONAL = 16;
    static final int CONTROL = 32;

    /** In place of the leader epoch of a stored batch: some message has no key. */
    private static final int UNKEYED = 1;

    public static Batch of(byte[] bytes) {
        return new Batch(ByteBuffer.wrap(bytes));
    }

    /** Whether the bytes are exactly one batch with a valid header and checksum. */
    public boolean isSound() {
        int length = size();
        return length > HEAD
                && length <= Unpacker.BYTES_MAX
                && bytes.getInt(LENGTH) == length - AFTER_LENGTH
                && bytes.get(MAGIC) == VERSION
                && (Short.toUnsignedInt(bytes.getShort(ATTRIBUTES)) & ~TRANSACTIONAL) <= ZSTANDARD
                && count() > 0
                && bytes.getInt(LAST_DELTA) == count() - 1
                && bytes.getInt(CRC) == checksum(bytes);
    }

    /** Whether a stored batch is whole and undamaged in all that readers get, by the checksum of {@code crc32c}. */
    public boolean isIntact(ToIntFunction<ByteBuffer> crc32c) {
        return wholeSize() == size()
                && bytes.get(MAGIC) == VERSION
                && bytes.getInt(CRC) == crc32c.applyAsInt(bytes.slice(ATTRIBUTES, size() - ATTRIBUTES));
    }

    private static int checksum(ByteBuffer bytes) {
        return Hashes.crc32c(bytes.array(), bytes.arrayOffset() + ATTRIBUTES, bytes.capacity() - ATTRIBUTES);
    }

    /** Completes a batch with its length and its checksum. */
    public static Batch sealed(ByteBuffer bytes) {
        return new Batch(bytes.putInt(LENGTH, bytes.capacity() - AFTER_LENGTH).putInt(CRC, checksum(bytes)));
    }

    ByteBuffer copy() {
        return ByteBuffer.allocate(size()).put(0, bytes, 0, size());
    }

    public int size() {
        return bytes.capacity();
    }

    /** The size that consumers get, which for a stub includes its fragments. */
    public int wholeSize() {
        return bytes.getInt(LENGTH) + AFTER_LENGTH;
    }

    /** Whether it has only the header, and names the {@link Fragment}s with the records. */
    public boolean isStub() {
        return wholeSize() > size();
    }

    /** The number of its messages. */
    public int count() {
        return bytes.getInt(COUNT);
    }

    /** The number of its offsets, which is higher than its count after compaction. */
    public int offsets() {
        return bytes.getInt(LAST_DELTA) + 1;
    }

    /** The base offset in its header. Only that of a compacted batch is stored. */
    public long baseOffset() {
        return bytes.getLong(0);
    }

    public boolean isTransactional() {
        return (bytes.getShort(ATTRIBUTES) & TRANSACTIONAL) != 0;
    }

    /** Whether its highest timestamp counts for all of its messages. */
    public boolean hasAppendTime() {
        return (bytes.getShort(ATTRIBUTES) & APPEND_TIME) != 0;
    }

    /** Returns a copy whose messages have the timestamp {@code millis}. */
    public Batch withAppendTime(long millis) {
        ByteBuffer stamped = copy().putShort(ATTRIBUTES, (short) (bytes.getShort(ATTRIBUTES) | APPEND_TIME))
                .putLong(MAX_TIME, millis);
        return new Batch(stamped.putInt(CRC, checksum(stamped)));
    }

    /** Notes in place whether all messages have keys, so that a rule need not decompress them. */
    void noteKeys(boolean hasAll) {
        bytes.putInt(AFTER_LENGTH, hasAll ? 0 : UNKEYED);
    }

    public boolean lacksKey() {
        return bytes.getInt(AFTER_LENGTH) == UNKEYED;
    }

    /** The highest timestamp of its messages. */
    public long maxTimestampMillis() {
        return bytes.getLong(MAX_TIME);
    }

    /** Corrects the highest timestamp in place, as Kafka does: some producers leave it out. */
    public void correctMaxTimestamp(long millis) {
        if (millis != maxTimestampMillis()) {
            bytes.putLong(MAX_TIME, millis);
            bytes.putInt(CRC, checksum(bytes));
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

    /** The compression codec, or 0 for none. */
    int codec() {
        return bytes.getShort(ATTRIBUTES) & CODEC;
    }

    boolean isCompressed() {
        return codec() != 0;
    }

    void write(Sink sink) {
        sink.u32(size()).raw(bytes);
    }

    static Batch read(Source source) {
        return new Batch(source.buffer(source.u32()));
    }

    @Override
    public String toString() {
        return count() + " messages in " + size() + " bytes";
    }
}
