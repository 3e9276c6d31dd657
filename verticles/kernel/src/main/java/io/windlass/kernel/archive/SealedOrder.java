package io.windlass.kernel.archive;

import java.util.Arrays;

/**
 * Sorts rows by unsigned key hash in short steps: it distributes them into buckets by the top eight
 * bits, and sorts each bucket on first access.
 *
 * <p>The arrays are reused, because allocating such large arrays for each file would trigger extra
 * garbage collections.
 *
 * <p>A bucket is sorted by radix, most significant digit first. Rows with equal hashes keep their
 * order.
 */
final class SealedOrder {
    private static final int BUCKETS = 256;
    private static final int BUCKET_SHIFT = 56;

    /** The number of rows that one step looks at. */
    private static final int STEP = 1 << 12;

    /** Up to this many rows are sorted by insertion. */
    private static final int FEW = 16;

    private static final int DIGIT_BITS_MAX = 16;

    private int count;
    private IdTimes times = IdTimes.NONE;
    private int otherCount;

    /** The row numbers; the lowest bit is the flag for an id outside the time range. */
    private int[] order = {};

    private long[] hashes = {};

    /** First the size of each bucket, then its next write position. */
    private final int[] ends = new int[BUCKETS];

    private int counted;
    private int placed;
    private int sorted;
    private int sortedBuckets;

    /**
     * Starts sorting {@code rows} new rows. The order is available once {@link #step} returns
     * false.
     *
     * @param usual the time range of most of their ids
     */
    void begin(int rows, IdTimes usual) {
        count = rows;
        times = usual;
        otherCount = 0;
        if (order.length < rows) {
            order = new int[rows];
            hashes = new long[rows];
        }
        Arrays.fill(ends, 0);
        counted = 0;
        placed = 0;
        sorted = 0;
        sortedBuckets = 0;
    }

    /** Processes the next batch of rows; false when all are in their buckets. */
    boolean step(RowsToSeal rows) {
        if (counted < count) {
            count(rows, Math.min(counted + STEP, count));
            return true;
        }
        place(rows, Math.min(placed + STEP, count));
        return placed < count;
    }

    /**
     * The header of a file that holds all these rows. It has a time range only if at least a
     * quarter of the ids fall into it.
     */
    SealedHeader header(SealedFileInfo holding) {
        return count - otherCount >= count / 4 && otherCount < count
                ? new SealedHeader(holding, times, otherCount)
                : SealedHeader.plain(holding);
    }

    /**
     * Whether the id at {@code place} is outside the time range. Call {@link #hash} for it first.
     */
    boolean isOther(int place) {
        return (order[place] & 1) != 0;
    }

    /** The row at {@code place} in sorted order. */
    int row(int place) {
        sortUntil(place);
        return order[place] >>> 1;
    }

    /** The hash at {@code place} in sorted order. */
    long hash(int place) {
        sortUntil(place);
        return hashes[place];
    }

    private void sortUntil(int place) {
        while (sorted <= place) {
            int end = ends[sortedBuckets++];
            distribute(sorted, end, BUCKET_SHIFT);
            insertionSort(sorted, end);
            sorted = end;
        }
    }

    private void count(RowsToSeal rows, int to) {
        for (; counted < to; counted++) {
            ends[bucket(rows.hash(counted))]++;
        }
        if (counted == count) {
            int from = 0;
            for (int bucket = 0; bucket < BUCKETS; bucket++) {
                int inBucket = ends[bucket];
                ends[bucket] = from;
                from += inBucket;
            }
        }
    }

    private void place(RowsToSeal rows, int to) {
        for (; placed < to; placed++) {
            long hash = rows.hash(placed);
            int place = ends[bucket(hash)]++;
            int other = times.has(rows.time(placed)) ? 0 : 1;
            otherCount += other;
            order[place] = placed << 1 | other;
            hashes[place] = hash;
        }
    }

    private static int bucket(long hash) {
        return (int) (hash >>> BUCKET_SHIFT);
    }

    /**
     * Orders rows whose hashes differ only in the lowest {@code bits} bits, until each is at most
     * {@link #FEW} places from its own.
     */
    private void distribute(int begin, int end, int bits) {
        if (end - begin <= FEW || bits == 0) {
            return;
        }
        int wanted = Integer.SIZE - Integer.numberOfLeadingZeros(end - begin);
        int digitBits = Math.min(bits, Math.min(wanted, DIGIT_BITS_MAX));
        int shift = bits - digitBits;
        int mask = (1 << digitBits) - 1;
        long[] unsorted = Arrays.copyOfRange(hashes, begin, end);
        int[] rows = Arrays.copyOfRange(order, begin, end);
        int[] next = new int[mask + 2];
        next[0] = begin;
        for (long hash : unsorted) {
            next[((int) (hash >>> shift) & mask) + 1]++;
        }
        for (int digit = 0; digit <= mask; digit++) {
            next[digit + 1] += next[digit];
        }
        for (int i = 0; i < unsorted.length; i++) {
            int place = next[(int) (unsorted[i] >>> shift) & mask]++;
            hashes[place] = unsorted[i];
            order[place] = rows[i];
        }
        for (int digit = 0; digit <= mask; digit++) {
            distribute(digit == 0 ? begin : next[digit - 1], next[digit], shift);
        }
    }

    /** The hashes of a bucket share a sign, so signed order equals unsigned order. */
    private void insertionSort(int begin, int end) {
        for (int i = begin + 1; i < end; i++) {
            long hash = hashes[i];
            int row = order[i];
            int place = i;
            for (; place > begin && hashes[place - 1] > hash; place--) {
                hashes[place] = hashes[place - 1];
                order[place] = order[place - 1];
            }
            hashes[place] = hash;
            order[place] = row;
        }
    }
}
