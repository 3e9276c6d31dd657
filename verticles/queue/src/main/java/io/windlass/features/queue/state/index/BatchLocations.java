package io.windlass.features.queue.state.index;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.topic.BatchLocation;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The places of consecutive batches, packed since there is one for each batch that is kept.
 *
 * <pre>
 *   first offset u64 | places of 22 bytes
 *
 *    0              4       8          14        20     22
 *   +--------------+-------+----------+---------+------+
 *   | offset-first | bytes | sequence | time ms | part |     little-endian
 *   +--------------+-------+----------+---------+------+
 * </pre>
 *
 * <p>The high 10 bits of {@code bytes} are the tag, which is 0 before format 3. The high 4 bits of the time
 * continue {@code bytes}, for batches of 4 MiB and more.
 */
public record BatchLocations(ByteBuffer packed) {
    /** The maximum number of places per page. */
    static final int MAX = 64;

    private static final int HEAD = 8;
    static final int SIZE = 22;
    private static final int BYTES = 4;
    private static final int SEQUENCE = 8;
    private static final int TIME = 14;
    private static final int PART = 20;
    private static final long LOW_32 = 0xFFFF_FFFFL;
    private static final int LOW_16 = 0xFFFF;
    private static final int TAG_SHIFT = 22;
    private static final int TIME_BITS = 44;
    private static final int BYTES_MASK = (1 << TAG_SHIFT) - 1;

    /** Creates a list that holds only {@code first}. */
    public static BatchLocations of(BatchLocation first) {
        return new BatchLocations(room(0).putLong(0, first.offset())).with(first);
    }

    /** Packs consecutive places into as few pages as take them. */
    public static List<BatchLocations> pages(List<BatchLocation> places) {
        List<BatchLocations> pages = new ArrayList<>();
        for (BatchLocation place : places) {
            int last = pages.size() - 1;
            if (last >= 0 && pages.get(last).takes(place)) {
                pages.set(last, pages.get(last).with(place));
            } else {
                pages.add(of(place));
            }
        }
        return pages;
    }

    /** Returns a copy in which the batches with {@code tag} from {@code offset} on are aborted. */
    public BatchLocations aborted(int tag, long offset) {
        ByteBuffer copy = room(count()).put(0, packed, 0, packed.capacity());
        for (int index = holding(offset); index < count(); index++) {
            int at = HEAD + index * SIZE + BYTES;
            if (offset(index) >= offset && packed.getInt(at) >>> TAG_SHIFT == tag) {
                copy.putInt(at, (packed.getInt(at) & BYTES_MASK) | BatchLocation.ABORTED << TAG_SHIFT);
            }
        }
        return new BatchLocations(copy);
    }

    private static ByteBuffer room(int count) {
        return ByteBuffer.allocate(HEAD + count * SIZE).order(ByteOrder.LITTLE_ENDIAN);
    }

    public int count() {
        return (packed.capacity() - HEAD) / SIZE;
    }

    /** Whether {@code next} can be appended. */
    public boolean takes(BatchLocation next) {
        return count() < MAX && next.offset() - packed.getLong(0) <= LOW_32;
    }

    /** Returns a copy with {@code next} appended. */
    public BatchLocations with(BatchLocation next) {
        int count = count();
        ByteBuffer more = room(count + 1).put(0, packed, 0, packed.capacity());
        int at = HEAD + count * SIZE;
        more.putInt(at, (int) (next.offset() - packed.getLong(0)));
        more.putInt(at + BYTES, (next.bytes() & BYTES_MASK) | next.tag() << TAG_SHIFT);
        put48(more, at + SEQUENCE, next.sequence());
        put48(more, at + TIME, next.timeMillis() | (long) (next.bytes() >>> TAG_SHIFT) << TIME_BITS);
        more.putShort(at + PART, (short) next.part());
        return new BatchLocations(more);
    }

    public BatchLocation at(int index) {
        int at = HEAD + index * SIZE;
        long time = get48(at + TIME);
        return new BatchLocation(
                offset(index),
                get48(at + SEQUENCE),
                packed.getShort(at + PART) & LOW_16,
                (packed.getInt(at + BYTES) & BYTES_MASK) | (int) (time >>> TIME_BITS) << TAG_SHIFT,
                (time & ((1L << TIME_BITS) - 1)) * BatchLocation.NANOS_PER_MILLI,
                packed.getInt(at + BYTES) >>> TAG_SHIFT);
    }

    public List<BatchLocation> all() {
        return IntStream.range(0, count()).mapToObj(this::at).toList();
    }

    public long offset(int index) {
        return packed.getLong(0) + (packed.getInt(HEAD + index * SIZE) & LOW_32);
    }

    /** The index of the batch that holds {@code offset}, which must not precede the first batch. */
    public int holding(long offset) {
        int low = 0;
        int high = count() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (offset(middle) <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private static void put48(ByteBuffer bytes, int at, long value) {
        bytes.putInt(at, (int) value);
        bytes.putShort(at + 4, (short) (value >>> 32));
    }

    private long get48(int at) {
        return (packed.getInt(at) & LOW_32) | (packed.getShort(at + 4) & (long) LOW_16) << 32;
    }

    void write(Sink sink) {
        sink.raw(Bytes.array(packed));
    }

    static BatchLocations read(Source source) {
        byte[] all = source.raw(source.remaining());
        return new BatchLocations(ByteBuffer.wrap(all).order(ByteOrder.LITTLE_ENDIAN));
    }
}
