package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.nio.LongBuffer;
import java.util.Arrays;

/**
 * Fixed-width rows in chunks, which a {@link Cut} may share, see {@link FrozenChunks}. The oldest
 * rows can be evicted.
 *
 * <pre>
 *   rows ever    0 ... first ... count        in memory: first to count - 1
 *   number       the same modulo 2^30         what an index holds
 *   chunk        number / 1,024, modulo the length of the array, a power of two
 * </pre>
 */
final class Chunks {
    static final int SHIFT = 10;
    static final int ROWS = 1 << SHIFT;
    static final int MASK = ROWS - 1;
    private static final int NUMBERS = 1 << 30;

    /** In {@code ownedSince}: another table has the same array, so it is copied on write. */
    private static final int FOREIGN = -1;

    private final int words;
    private final OpenCuts open = new OpenCuts();
    private final SpareChunks spare = new SpareChunks();
    private long[][] chunks = new long[4][];
    private int[] ownedSince = new int[4];
    private int cuts;
    private long first;
    private long count;

    Chunks(int words) {
        this.words = words;
    }

    /** The number of rows, including evicted ones. */
    long count() {
        return count;
    }

    /** The number of evicted rows. */
    long first() {
        return first;
    }

    /** The number that the next row gets. */
    int next() {
        return number(count);
    }

    /** The number of the last row. */
    int last() {
        return number(count - 1);
    }

    /** Converts an absolute row position to a row number, which wraps around. */
    static int number(long row) {
        return (int) row & (NUMBERS - 1);
    }

    /** The length of a row of {@code words} words without its trailing zeros, but at least {@code min}. */
    static int usedWords(long[] chunk, int at, int min, int words) {
        int used = words;
        while (used > min && chunk[at + used - 1] == 0) {
            used--;
        }
        return used;
    }

    long[] chunk(int number) {
        return chunks[(number >>> SHIFT) & (chunks.length - 1)];
    }

    int offset(int number) {
        return (number & MASK) * words;
    }

    /** Prefetches the rows with these numbers, except -1. The result has no meaning. */
    long prefetch(int[] numbers, int rows) {
        long touched = 0;
        for (int i = 0; i < rows; i++) {
            touched += numbers[i] < 0 ? 0 : touch(chunk(numbers[i]), offset(numbers[i]), words);
        }
        return touched;
    }

    /** Prefetches the start, middle and end of a row, which spans up to three cache lines. */
    static long touch(long[] chunk, int at, int words) {
        return chunk[at] + chunk[at + (words >> 1)] + chunk[at + words - 1];
    }

    /** Allocates a row and returns its number. */
    int append() {
        if ((count & MASK) == 0) {
            begin();
        }
        return number(count++);
    }

    /** Appends the encoded rows {@code from} up to {@code to}, in a table whose rows never change. */
    void appendAll(long[] rows, int from, int to) {
        for (int next = from; next < to; ) {
            int number = append();
            int part = Math.min(to - next, ROWS - (number & MASK));
            System.arraycopy(rows, next * words, writable(number), offset(number), part * words);
            count += part - 1;
            next += part;
        }
    }

    /** Counts rows without storing them. No other row may be in memory. */
    void pass(int rows) {
        count += rows;
        first = count;
    }

    /** The chunk of a row, in which this row alone may now be written. */
    long[] writable(int number) {
        int chunk = (number >>> SHIFT) & (chunks.length - 1);
        if (ownedSince[chunk] < cuts) {
            preserve(chunk, offset(number));
        }
        return chunks[chunk];
    }

    private void preserve(int chunk, int offset) {
        if (ownedSince[chunk] == FOREIGN) {
            open.detach(chunk);
            chunks[chunk] = chunks[chunk].clone();
        }
        if (!open.save(chunk, offset, words)) {
            ownedSince[chunk] = cuts;
        }
    }

    /** Overwrites the row {@code to} with the row {@code from}. */
    void copy(int from, int to) {
        System.arraycopy(chunk(from), offset(from), writable(to), offset(to), words);
    }

    /** Fills a row with zeros, and returns its chunk. */
    long[] erase(int number) {
        long[] chunk = writable(number);
        Arrays.fill(chunk, offset(number), offset(number) + words, 0);
        return chunk;
    }

    /** Begins with {@code rows} rows in chunks that others may read too. */
    void adopt(long[][] shared, int rows) {
        Invariant.hold(count == 0, "a table with rows adopts others");
        chunks = Arrays.copyOf(shared, Math.max(chunks.length, Integer.highestOneBit(shared.length) * 2));
        ownedSince = new int[chunks.length];
        disown();
        count = rows;
    }

    /** Stops writing to the present arrays, so that another table can {@link #adopt} them. */
    void disown() {
        Arrays.fill(ownedSince, FOREIGN);
    }

    /** Appends rows from a snapshot. */
    void load(LongBuffer rows) {
        while (rows.hasRemaining()) {
            int number = append();
            int room = (ROWS - (number & MASK)) * words;
            int part = Math.min(room, rows.remaining());
            rows.get(chunk(number), offset(number), part);
            count += part / words - 1;
        }
    }

    /** Evicts the {@code rows} oldest rows in memory. */
    void leave(int rows) {
        long next = first + rows;
        Invariant.hold(next <= count, "a row leaves that is not there");
        for (long chunk = first >>> SHIFT; chunk < next >>> SHIFT; chunk++) {
            spare.add(chunks[slot(chunk)], inUse());
            chunks[slot(chunk)] = null;
        }
        first = next;
    }

    /** Resets to no rows in memory and {@code left} evicted rows. */
    void clear(long left) {
        for (int slot = 0; slot < chunks.length; slot++) {
            drop(slot);
        }
        spare.clear();
        first = left;
        count = left;
        if ((left & MASK) != 0) {
            begin();
        }
    }

    /** The memory held, in bytes; copies that only a cut holds are not counted. */
    long memoryBytes() {
        return (inUse() + spare.count()) * ROWS * words * Long.BYTES;
    }

    private long inUse() {
        return ((count + MASK) >>> SHIFT) - (first >>> SHIFT);
    }

    /** Discards all but the first {@code rows} rows. */
    void truncate(long rows) {
        while (count > rows) {
            removeLast();
        }
    }

    /** Removes the last row, keeping at most one empty chunk for reuse. */
    void removeLast() {
        count--;
        if ((count & MASK) == 0) {
            dropEmpty((count >>> SHIFT) + 1);
        }
    }

    /** Frees the chunks that are kept for reuse. */
    void trim() {
        spare.clear();
        dropEmpty((count + MASK) >>> SHIFT);
    }

    private void dropEmpty(long chunk) {
        if (chunk - (first >>> SHIFT) < chunks.length) {
            drop(slot(chunk));
        }
    }

    private void drop(int slot) {
        open.detach(slot);
        chunks[slot] = null;
    }

    /** Whether a row with this number is in memory. */
    boolean has(int number) {
        return hasBit(number) != 0;
    }

    /** 1 if a row with this number is in memory, else 0. */
    int hasBit(int number) {
        return (int) ((((number - number(first)) & (NUMBERS - 1)) - (count - first)) >>> 63);
    }

    /** Whether the in-memory row {@code number} precedes the absolute position {@code row}. */
    boolean isBefore(int number, long row) {
        return ((number - number(first)) & (NUMBERS - 1)) < row - first;
    }

    /** Freezes all rows of a table that evicts none. */
    FrozenTable freeze(String name) {
        cuts++;
        FrozenTable frozen = share(name, 0, count);
        open.add(frozen.chunks());
        return frozen;
    }

    /** Shares a range of in-memory rows, which must not be changed in place afterwards. */
    FrozenTable share(String name, long from, long rows) {
        long[][] shared = new long[(int) (((from & MASK) + rows + MASK) >>> SHIFT)][];
        for (int i = 0; i < shared.length; i++) {
            shared[i] = chunks[slot((from >>> SHIFT) + i)];
        }
        FrozenTable frozen = new FrozenTable(name, words, (int) (from & MASK), (int) rows, shared);
        spare.shared(frozen.chunks());
        return frozen;
    }

    /** Allocates the chunk for the next row. */
    private void begin() {
        long chunk = count >>> SHIFT;
        long used = chunk - (first >>> SHIFT);
        Invariant.hold(used < NUMBERS >>> SHIFT, "a table has too many rows in memory");
        if (used == chunks.length) {
            grow();
        }
        if (chunks[slot(chunk)] == null) {
            chunks[slot(chunk)] = spare.take().orElseGet(() -> new long[ROWS * words]);
            ownedSince[slot(chunk)] = cuts;
        }
    }

    private void grow() {
        long[][] before = chunks;
        int[] ownedBefore = ownedSince;
        chunks = new long[before.length * 2][];
        ownedSince = new int[before.length * 2];
        for (long chunk = first >>> SHIFT; chunk < count >>> SHIFT; chunk++) {
            int from = (int) chunk & (before.length - 1);
            chunks[slot(chunk)] = before[from];
            ownedSince[slot(chunk)] = ownedBefore[from];
        }
    }

    private int slot(long chunk) {
        return (int) chunk & (chunks.length - 1);
    }
}
