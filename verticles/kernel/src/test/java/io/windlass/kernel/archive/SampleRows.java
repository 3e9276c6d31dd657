package io.windlass.kernel.archive;

import io.windlass.base.wire.Hashes;
import java.nio.LongBuffer;
import java.util.function.LongUnaryOperator;

/**
 * Rows with a two-word key and a one-word value, derived from their numbers.
 *
 * @param first the number of the first row
 * @param count the number of rows
 * @param hashing maps a key's first word to its hash
 * @param timing maps that word to the time that its id carries
 */
record SampleRows(long first, int count, LongUnaryOperator hashing, LongUnaryOperator timing) implements RowsToSeal {
    static final String TABLE = "samples";
    private static final Shape SHAPE = new Shape(TABLE, 2, 3);

    static SampleRows of(long first, int count) {
        return of(first, count, Hashes::mix);
    }

    static SampleRows of(long first, int count, LongUnaryOperator hashing) {
        return new SampleRows(first, count, hashing, number -> -1);
    }

    static SampleRows timed(long first, int count, LongUnaryOperator timing) {
        return new SampleRows(first, count, Hashes::mix, timing);
    }

    static long[] key(long number) {
        return new long[] {number, ~number};
    }

    @Override
    public SealedFileInfo holding() {
        return new SealedFileInfo(SHAPE, count, first, first + count - 1, first * 31 + count);
    }

    @Override
    public long hash(int row) {
        return hashing.applyAsLong(first + row);
    }

    @Override
    public long time(int row) {
        return timing.applyAsLong(first + row);
    }

    @Override
    public long touch(int row) {
        return row;
    }

    @Override
    public void copy(int row, LongBuffer target) {
        target.put(key(first + row)).put(value(first + row));
    }

    static long value(long number) {
        return number * 7;
    }
}
