package io.windlass.kernel.table;

import io.windlass.kernel.archive.Filters;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * The keys of one table that upcoming decisions have declared. They are kept in declaration order,
 * which is usually also the lookup order.
 */
final class Named {
    private static final int KEY_WORDS = 4;
    private static final int KEYS_MIN = 64;

    private long[] hashes = new long[KEYS_MIN];
    private long[] times = new long[KEYS_MIN];
    private long[] keys = new long[KEYS_MIN * KEY_WORDS];
    private boolean[] mayBeInFile = new boolean[KEYS_MIN];
    private int count;
    private int settled;
    private int next;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    void add(long hash, int timeWord, long first, long second, long third, long fourth) {
        if (count == hashes.length) {
            hashes = Arrays.copyOf(hashes, count * 2);
            times = Arrays.copyOf(times, count * 2);
            keys = Arrays.copyOf(keys, count * 2 * KEY_WORDS);
            mayBeInFile = Arrays.copyOf(mayBeInFile, count * 2);
        }
        hashes[count] = hash;

        int at = count * KEY_WORDS;
        keys[at] = first;
        keys[at + 1] = second;
        keys[at + 2] = third;
        keys[at + 3] = fourth;
        times[count] = Key.timeAt(keys, at, timeWord);
        mayBeInFile[count] = false;
        count++;
    }

    /** Adds the keys of encoded rows, and returns the number of the first. */
    int addAll(RowType<?> type, long[] rows, long[] ofKeys, int added) {
        int width = type.words();
        int keyWords = type.keyWords();
        int timeWord = type.timeWord();
        for (int i = 0; i < added; i++) {
            int at = i * width;
            long second = Key.word(rows, at, keyWords, 1);
            long third = Key.word(rows, at, keyWords, 2);
            add(ofKeys[i], timeWord, rows[at], second, third, Key.word(rows, at, keyWords, 3));
        }
        return count - added;
    }

    /**
     * Tests all new keys against the filters.
     *
     * @param doubtful receives the index of each key that may be in a file
     */
    void settle(Filters filters, IntConsumer doubtful) {
        touched += filters.markHeld(hashes, settled, count, mayBeInFile);
        for (int i = settled; i < count; i++) {
            mayBeInFile[i] |= filters.mayHoldTimed(hashes[i], times[i]);
            if (mayBeInFile[i]) {
                doubtful.accept(i);
            }
        }
        settled = count;
    }

    /** Whether {@link #settle} has tested all keys. */
    boolean isSettled() {
        return settled == count;
    }

    Key key(int number) {
        int at = number * KEY_WORDS;
        return new Key(keys[at], keys[at + 1], keys[at + 2], keys[at + 3]);
    }

    /** The lookup request for a key that may be in a file of {@code table}. */
    PossiblyArchivedKey doubt(String table, int number) {
        return new PossiblyArchivedKey(table, hashes[number], times[number], key(number));
    }

    boolean mayBeInFile(int number) {
        return number >= settled || mayBeInFile[number];
    }

    /**
     * The index of a key that {@link #settle} has tested, or -1. Lookups in declaration order take
     * constant time.
     */
    int find(Key key) {
        if (next < settled && is(next, key.first(), key.second(), key.third(), key.fourth())) {
            return next++;
        }
        long hash = Key.hash64(key.first(), key.second(), key.third(), key.fourth());
        for (int i = 0; i < settled; i++) {
            int at = next + i < settled ? next + i : next + i - settled;
            if (hashes[at] == hash) {
                next = at + 1;
                return at;
            }
        }
        return -1;
    }

    private boolean is(int number, long first, long second, long third, long fourth) {
        int at = number * KEY_WORDS;
        return keys[at] == first && keys[at + 1] == second && keys[at + 2] == third && keys[at + 3] == fourth;
    }

    void clear() {
        count = 0;
        settled = 0;
        next = 0;
    }
}
