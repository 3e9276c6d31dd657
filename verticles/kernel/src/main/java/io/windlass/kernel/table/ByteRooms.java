package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;

/**
 * A best-fit allocator for byte strings. It picks the smallest free block (room) that fits, the
 * lowest among equals, or else appends at the end.
 *
 * <p>Adjacent free blocks are merged. The free space, and hence every later reference, thus depends
 * only on the live strings and the end offset, so a snapshot needs no free list. A leader allocates
 * and frees when it decides, and undoes these steps if their frames are dropped.
 */
final class ByteRooms {
    /** The smallest block that can be marked as free. */
    static final int SIZE_MIN = 3;

    private static final int POSITION_BITS = 40;
    private static final long POSITION_MASK = (1L << POSITION_BITS) - 1;

    private static final int SIZE_BITS = 23;

    /** The free blocks, each with its position and size packed into a {@code long}. */
    private final SortedLongs byPosition = new SortedLongs();

    /** The free blocks, each with its size and position packed into a {@code long}. */
    private final SortedLongs bySize = new SortedLongs();

    private long end;
    private long blocks;

    /** The high-water mark: the offset after the last byte ever allocated. */
    long end() {
        return end;
    }

    void end(long last) {
        end = last;
    }

    /** Allocates {@code size} bytes and returns their offset. */
    long take(int size) {
        long found = smallest(size);
        if (found >= 0) {
            take(found, size);
            return found;
        }
        long at = CommittedBytes.place(end, size);
        end = at + size;
        return at;
    }

    /** Allocates the {@code size} bytes at {@code at}, which must be free. */
    void take(long at, int size) {
        long room = byPosition.lower((at + 1) << SIZE_BITS);
        Invariant.hold(room != SortedLongs.NONE, "a byte string goes where nothing is free");
        long from = position(room);
        long to = from + size(room);
        Invariant.hold(at + size <= to, "a byte string goes where too little is free");
        removeBlock(from, size(room));
        add(from, at);
        add(at + size, to);
    }

    /** Frees a block. */
    void give(long at, int size) {
        long from = at;
        long to = at + size;
        long before = byPosition.lower(to << SIZE_BITS);
        if (before != SortedLongs.NONE) {
            long endBefore = position(before) + size(before);
            Invariant.hold(endBefore <= at, "a byte string is removed twice");
            if (endBefore == at && at % CommittedBytes.CHUNK != 0) {
                from = position(before);
                removeBlock(from, size(before));
            }
        }
        long behind = byPosition.ceiling(to << SIZE_BITS);
        if (behind != SortedLongs.NONE && position(behind) == to && to % CommittedBytes.CHUNK != 0) {
            removeBlock(to, size(behind));
            to += size(behind);
        }
        add(from, to);
    }

    void clear() {
        byPosition.clear();
        blocks = 0;
        bySize.clear();
        end = 0;
    }

    long memoryBytes() {
        return byPosition.memoryBytes() + bySize.memoryBytes();
    }

    /**
     * The smallest free block that fits {@code size} exactly or leaves at least {@link #SIZE_MIN}
     * bytes; -1 if there is none.
     */
    private long smallest(int size) {
        if (blocks == 0) {
            return -1;
        }
        long found = bySize.ceiling((long) size << POSITION_BITS);
        if (found != SortedLongs.NONE && found >>> POSITION_BITS != size) {
            found = bySize.ceiling((long) (size + SIZE_MIN) << POSITION_BITS);
        }
        return found == SortedLongs.NONE ? -1 : found & POSITION_MASK;
    }

    private void add(long from, long to) {
        if (from < to) {
            blocks++;
            byPosition.add(from << SIZE_BITS | (to - from));
            bySize.add((to - from) << POSITION_BITS | from);
        }
    }

    private void removeBlock(long at, int size) {
        blocks--;
        byPosition.remove(at << SIZE_BITS | size);
        bySize.remove((long) size << POSITION_BITS | at);
    }

    private static long position(long block) {
        return block >>> SIZE_BITS;
    }

    private static int size(long block) {
        return (int) block & ((1 << SIZE_BITS) - 1);
    }
}
