package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;

/** The slots of one part of a {@link HashedIndex}, which shows their layout. */
final class SortedSlots {
    static final int HASH_BITS = 32;

    /** One slot in this many is reserved for overflow at the end of a part. */
    private static final int HOMES_FOR_SPARE = 64;

    private static final long ROW_MASK = 0xFFFFFFFFL;

    private SortedSlots() {}

    static long entry(int hash, int numbered) {
        return (long) hash << HASH_BITS | (numbered & ROW_MASK);
    }

    /** The home slot of a hash. The last few slots are only for overflow. */
    static int home(int length, int hash) {
        int homes = length - 1 - length / HOMES_FOR_SPARE;
        return (int) ((Integer.toUnsignedLong(hash) * homes) >>> HASH_BITS);
    }

    /** The first slot that is free or has no lower hash. */
    static int lowest(long[] slots, int hash) {
        long wanted = Integer.toUnsignedLong(hash);
        int slot = home(slots.length, hash);
        while (slots[slot] != 0 && slots[slot] >>> HASH_BITS < wanted) {
            slot++;
        }
        return slot;
    }

    static int slotOf(long[] slots, int hash, int row) {
        int slot = lowest(slots, hash);
        while (slots[slot] != entry(hash, row + 1)) {
            Invariant.hold(slots[slot] != 0, "a row leaves that the index does not know");
            slot++;
        }
        return slot;
    }

    /**
     * Inserts {@code entry}, shifting later entries; false if they would reach the end of the part.
     */
    static boolean insert(long[] slots, int slot, long entry) {
        int free = slot;
        while (slots[free] != 0) {
            free++;
        }
        if (free == slots.length - 1) {
            return false;
        }
        // Usually only a few entries move, so a loop is faster than arraycopy.
        for (int to = free; to > slot; to--) {
            slots[to] = slots[to - 1];
        }
        slots[slot] = entry;
        return true;
    }
}
