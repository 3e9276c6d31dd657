package io.windlass.base.collect;

/**
 * A leaf of a {@link RankTree}: its entries, highest score first, packed into one array so that a
 * search reads few cache lines and follows no pointers. The parent node stores the entry count.
 *
 * <pre>
 *   0 top: no score is higher   1 words of an entry
 *   one word:    top - score (31 bits) | member (32 bits)
 *   two words:   score   member              if a score is too far below the top
 * </pre>
 */
final class RankLeaf {
    /** The maximum number of entries in a leaf. */
    static final int WIDTH = 64;

    private static final int TOP = 0;
    private static final int WORDS = 1;
    private static final int HEAD = 2;
    private static final int OFFSET_BITS = 32;

    /** The capacity grows and shrinks in steps of this many entries. */
    private static final int STEP = 8;

    private RankLeaf() {}

    static long[] empty() {
        return make(0, 1, 0);
    }

    static long score(long[] leaf, int at) {
        return leaf[WORDS] == 1 ? leaf[TOP] - (leaf[HEAD + at] >>> OFFSET_BITS) : leaf[HEAD + 2 * at];
    }

    static int member(long[] leaf, int at) {
        return (int) leaf[leaf[WORDS] == 1 ? HEAD + at : HEAD + 2 * at + 1];
    }

    /** Counts how many of the first {@code count} entries have a score above {@code score}. */
    static int higher(long[] leaf, int count, long score) {
        int low = 0;
        int high = count;
        if (leaf[WORDS] == 1 && words(leaf[TOP], score) == 1) {
            long same = (leaf[TOP] - score) << OFFSET_BITS;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (leaf[HEAD + middle] < same) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (score(leaf, middle) > score) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Inserts an entry into a leaf of {@code count} entries. Returns the leaf, possibly
     * reallocated.
     */
    static long[] insert(long[] leaf, int count, int at, long score, int member) {
        long[] target = ensureCapacity(leaf, count, score);
        int words = (int) target[WORDS];
        int from = HEAD + at * words;
        System.arraycopy(target, from, target, from + words, (count - at) * words);
        set(target, at, score, member);
        return target;
    }

    /**
     * Removes an entry from a leaf of {@code count} entries. Returns the leaf, possibly
     * reallocated.
     */
    static long[] remove(long[] leaf, int count, int at) {
        int words = (int) leaf[WORDS];
        int from = HEAD + at * words;
        System.arraycopy(leaf, from + words, leaf, from, (count - 1 - at) * words);
        boolean isLoose = capacity(leaf) - count >= 2 * STEP;
        return isLoose ? part(leaf, 0, count - 1) : leaf;
    }

    /** Copies the non-empty range {@code [from, to)} into a new leaf. */
    static long[] part(long[] leaf, int from, int to) {
        long top = score(leaf, from);
        long[] part = make(top, words(top, score(leaf, to - 1)), to - from);
        copy(leaf, from, to, part, 0);
        return part;
    }

    /** Merges two adjacent leaves, of which at most one is empty. */
    static long[] join(long[] left, int leftCount, long[] right, int rightCount) {
        if (leftCount == 0 || rightCount == 0) {
            return leftCount == 0 ? right : left;
        }
        long top = score(left, 0);
        int words = words(top, score(right, rightCount - 1));
        long[] both = make(top, words, leftCount + rightCount);
        copy(left, 0, leftCount, both, 0);
        copy(right, 0, rightCount, both, leftCount);
        return both;
    }

    /**
     * Returns the leaf if it can hold another entry with {@code score}, otherwise a copy that can.
     */
    private static long[] ensureCapacity(long[] leaf, int count, long score) {
        boolean fits = leaf[WORDS] == 2 || words(leaf[TOP], score) == 1;
        if (fits && count < capacity(leaf)) {
            return leaf;
        }
        long top = count == 0 ? score : Math.max(score, score(leaf, 0));
        long last = count == 0 ? score : Math.min(score, score(leaf, count - 1));
        long[] target = make(top, words(top, last), count + 1);
        copy(leaf, 0, count, target, 0);
        return target;
    }

    /** The words per entry: 1 if {@code top - score} fits in 31 unsigned bits, otherwise 2. */
    private static int words(long top, long score) {
        return score <= top && (top - score) >>> (OFFSET_BITS - 1) == 0 ? 1 : 2;
    }

    private static int capacity(long[] leaf) {
        return (leaf.length - HEAD) / (int) leaf[WORDS];
    }

    private static long[] make(long top, int words, int count) {
        long[] leaf = new long[HEAD + (count / STEP + 1) * STEP * words];
        leaf[TOP] = top;
        leaf[WORDS] = words;
        return leaf;
    }

    private static void copy(long[] leaf, int from, int to, long[] target, int at) {
        for (int i = from; i < to; i++) {
            set(target, at + i - from, score(leaf, i), member(leaf, i));
        }
    }

    private static void set(long[] leaf, int at, long score, int member) {
        if (leaf[WORDS] == 1) {
            leaf[HEAD + at] = (leaf[TOP] - score) << OFFSET_BITS | Integer.toUnsignedLong(member);
        } else {
            leaf[HEAD + 2 * at] = score;
            leaf[HEAD + 2 * at + 1] = member;
        }
    }
}
