package io.windlass.kernel.table;

import java.util.Arrays;

/**
 * The numbers that a compacted table lacks: a bit for each number up to the last gap, and the count of the gaps before
 * each word of bits. Numbers count from 0 here.
 */
final class NumberGaps {
    private static final int SHIFT = 6;

    private long[] bits = {};
    private int[] before = {};
    private long end;
    private int count;

    int count() {
        return count;
    }

    /** The position of the row with a number, or a negative value for a gap. */
    long row(long number) {
        if (number >= end) {
            return number - count;
        }
        int word = (int) (number >> SHIFT);
        long bit = 1L << number;
        return number < 0 || (bits[word] & bit) != 0
                ? -1
                : number - before[word] - Long.bitCount(bits[word] & (bit - 1));
    }

    /** Adds a gap behind all others. */
    void add(long number) {
        int word = (int) (number >> SHIFT);
        if (word >= bits.length) {
            bits = Arrays.copyOf(bits, word + word / 4 + 1);
            before = Arrays.copyOf(before, bits.length);
        }
        Arrays.fill(before, (int) ((end + Long.SIZE - 1) >> SHIFT), word + 1, count);
        bits[word] |= 1L << number;
        count++;
        end = number + 1;
    }

    NumberGaps copy() {
        NumberGaps copy = new NumberGaps();
        copy.bits = bits.clone();
        copy.before = before.clone();
        copy.end = end;
        copy.count = count;
        return copy;
    }

    long memoryBytes() {
        return (long) bits.length * (Long.BYTES + Integer.BYTES);
    }
}
