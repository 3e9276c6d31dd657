package io.windlass.kernel.archive;

import java.util.Arrays;
import java.util.Optional;

/**
 * The layout of the rows in a sealed file.
 *
 * @param table its name
 * @param keyWords the number of leading words that belong to the key
 * @param words how many words a stored row has
 * @param isSlim whether the key has one more word, which is not stored; see {@link #slim}
 */
public record Shape(String table, int keyWords, int words, boolean isSlim) {
    /** The first format whose nodes read slim files. */
    public static final int SLIM_FORMAT = 5;

    /** The layout of whole rows. */
    public Shape(String table, int keyWords, int words) {
        this(table, keyWords, words, false);
    }

    /**
     * The same rows without the last word of their keys. A lookup stays exact: the file has the hash of each key, and
     * keys that differ in one word only never have the same hash.
     */
    public Shape slim() {
        return new Shape(table, keyWords - 1, words - 1, true);
    }

    /** The whole row, if a stored one that has the hash of {@code key} has that key. */
    Optional<long[]> match(long[] stored, long[] key) {
        if (!Arrays.equals(stored, 0, keyWords, key, 0, keyWords)) {
            return Optional.empty();
        }
        int omitted = isSlim ? 1 : 0;
        long[] row = Arrays.copyOf(key, words + omitted);
        System.arraycopy(stored, keyWords, row, keyWords + omitted, words - keyWords);
        return Optional.of(row);
    }
}
