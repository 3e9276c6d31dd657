package io.windlass.kernel.table;

import io.windlass.base.wire.Hashes;
import java.nio.charset.StandardCharsets;

/**
 * Hashes the rows of a table. The table's digest is the sum of the row hashes (mod 2^64), so it is
 * independent of order and can be updated incrementally.
 *
 * <p>A row's hash is a weighted sum of its words, multiplied by a weight derived from its key. An
 * update therefore only processes the changed words; changing one word always changes the hash,
 * since all weights are odd; and opposite changes to different words or rows do not cancel out.
 * A word that is 0 adds nothing, so a row keeps its hash when its table gains words.
 */
final class RowDigest {
    private final int words;
    private final int keyWords;
    private final long seed;
    private final long[] factors;

    RowDigest(RowType<?> type) {
        this.words = type.words();
        this.keyWords = type.keyWords();
        byte[] name = type.name().getBytes(StandardCharsets.UTF_8);
        this.seed = Hashes.hash64(name, 0, name.length);
        this.factors = new long[words];
        for (int word = 0; word < words; word++) {
            factors[word] = Hashes.mix(seed + word) | 1;
        }
    }

    /** The hash of an encoded row. */
    long of(long[] row, int at) {
        return sum(row, at) * weight(row, at);
    }

    /** The weighted sum of a row's words, before the key's weight is applied. */
    long sum(long[] row, int at) {
        long sum = seed;
        for (int word = 0; word < words; word++) {
            sum += fold(row[at + word]) * factors[word];
        }
        return sum;
    }

    /**
     * The change of the digest when a row replaces one with the same key and the sum {@code
     * sumBefore}.
     */
    long change(long sumBefore, long[] row, int at) {
        return (sum(row, at) - sumBefore) * weight(row, at);
    }

    /**
     * Overwrites {@code row} with {@code next}, which has the same key, and returns the change of
     * its hash.
     */
    long replace(long[] row, int at, long[] next, int from) {
        long change = 0;
        for (int word = 0; word < words; word++) {
            long before = row[at + word];
            long after = next[from + word];
            if (before != after) {
                change += (fold(after) - fold(before)) * factors[word];
                row[at + word] = after;
            }
        }
        return change * weight(row, at);
    }

    /** Folds the high bits down, so that they also affect the low bits of a product. */
    private static long fold(long value) {
        return value ^ value >>> 32;
    }

    /** An odd weight derived from the row's key. */
    private long weight(long[] row, int at) {
        return Hashes.mix(seed ^ Key.hash64At(row, at, keyWords)) | 1;
    }
}
