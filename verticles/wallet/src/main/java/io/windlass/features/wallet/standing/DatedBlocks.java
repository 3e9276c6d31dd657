package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import java.util.List;

/**
 * The index of value dates: the blocks of 256 events in which money has moved with one. Events list their own block
 * once the index has begun, and the leader lists the blocks before that in one pass over the log.
 *
 * <pre>
 *   key         the row of heads has
 *   PROGRESS    the sequence of the beginning | the first older event that has not been read
 *   OLDER       the end of the newest block before the beginning | the length of their list
 *   NEWER       the same after it
 * </pre>
 */
public final class DatedBlocks {
    private static final int BLOCK_MASK = 255;
    private static final Key PROGRESS = new Key(0, 1, 0, 0);
    private static final Key OLDER = new Key(0, 2, 0, 0);
    private static final Key NEWER = new Key(0, 3, 0, 0);
    private static final int SEQUENCE = 2;
    private static final int LENGTH = 3;
    private static final int UNREAD = 3;

    private final Rows<long[]> heads;
    private final AgeingLists lists;

    /** The events from {@code first} to {@code last}. */
    public record Stretch(long first, long last) {}

    /** The stretches that may have value dates, as of one moment: older blocks, what is not indexed, newer blocks. */
    public record Extent(long older, Stretch unread, long newer) {
        public long count() {
            return older + 1 + newer;
        }
    }

    public DatedBlocks(Rows<long[]> heads, AgeingLists lists) {
        this.heads = heads;
        this.lists = lists;
    }

    public static long blockEnd(long sequence) {
        return sequence | BLOCK_MASK;
    }

    /** The older events that are not indexed; it begins with 0 until the index has begun. */
    public Stretch unread() {
        return new Stretch(heads.word(PROGRESS, UNREAD, 0), heads.word(PROGRESS, SEQUENCE, Long.MAX_VALUE));
    }

    public boolean hasBegun() {
        return heads.word(PROGRESS, UNREAD, 0) > 0;
    }

    /** Called by an event that moves money with a value date. */
    public void keep(long sequence) {
        if (hasBegun()) {
            append(NEWER, blockEnd(sequence), sequence);
        }
    }

    /** Lists the older blocks that were found before the event {@code next}. The first call begins the index. */
    public void keepOlder(List<Long> blockEnds, long next, long sequence) {
        heads.put(new long[] {PROGRESS.first(), PROGRESS.second(), Math.min(unread().last(), sequence), next});
        blockEnds.forEach(end -> append(OLDER, end, sequence));
    }

    private void append(Key list, long blockEnd, long sequence) {
        if (heads.word(list, SEQUENCE, 0) < blockEnd) {
            long length = heads.word(list, LENGTH, 0);
            lists.add(name(list), length, new Sink(Long.BYTES).u64(blockEnd), sequence);
            heads.put(new long[] {list.first(), list.second(), blockEnd, length + 1});
        }
    }

    public Extent extent() {
        return new Extent(heads.word(OLDER, LENGTH, 0), unread(), heads.word(NEWER, LENGTH, 0));
    }

    /** The stretch at an index of an extent, which may need a file. Neighbours may overlap. */
    public Stretch stretch(Extent extent, long index) {
        if (index == extent.older) {
            return extent.unread;
        }
        long end = (index < extent.older
                        ? lists.find(name(OLDER), index)
                        : lists.find(name(NEWER), index - extent.older - 1))
                .orElseThrow()
                .bytes()
                .u64();
        return new Stretch(end - BLOCK_MASK, end);
    }

    /** No account has the handle 0, and no clearing account the partition 0. */
    private static Id128 name(Key list) {
        return new Id128(0, Long.MIN_VALUE + list.second());
    }
}
