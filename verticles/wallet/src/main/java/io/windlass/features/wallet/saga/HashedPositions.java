package io.windlass.features.wallet.saga;

import java.util.function.LongPredicate;

/** Positions other than 0 by a hash, which several may share. A table with linear probing, at most half full. */
final class HashedPositions {
    /** Two words for each slot: hash | position. */
    private long[] slots;

    private int size;

    /** A table with room for about {@code expected} positions. */
    HashedPositions(int expected) {
        slots = new long[Integer.highestOneBit(expected + 4) << 3];
    }

    int size() {
        return size;
    }

    /** The result has no meaning. */
    long prefetch(long hash) {
        return slots[home(hash)];
    }

    /** The position with this hash that {@code isWanted} accepts, or 0. */
    long find(long hash, LongPredicate isWanted) {
        for (int at = home(hash); slots[at + 1] != 0; at = next(at)) {
            if (slots[at] == hash && isWanted.test(slots[at + 1])) {
                return slots[at + 1];
            }
        }
        return 0;
    }

    void add(long hash, long position) {
        if (4 * ++size > slots.length) {
            grow();
        }
        insert(hash, position);
    }

    private void insert(long hash, long position) {
        int at = home(hash);
        while (slots[at + 1] != 0) {
            at = next(at);
        }
        slots[at] = hash;
        slots[at + 1] = position;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[4 * old.length];
        for (int at = 0; at < old.length; at += 2) {
            if (old[at + 1] != 0) {
                insert(old[at], old[at + 1]);
            }
        }
    }

    private int home(long hash) {
        return (int) hash << 1 & slots.length - 1;
    }

    private int next(int at) {
        return at + 2 & slots.length - 1;
    }
}
