package io.windlass.kernel.table;

import java.util.Arrays;

/** A table whose rows are plain words. With a {@code sequenceWord} it is ageing, and its rows leave memory early. */
public record WordRows(String name, int keyWords, int words, int sequenceWord) implements RowType<long[]> {
    @Override
    public boolean isAppendOnly() {
        return isAgeing();
    }

    @Override
    public boolean isCold() {
        return isAgeing();
    }

    @Override
    public void write(long[] row, long[] target, int at) {
        System.arraycopy(row, 0, target, at, words);
    }

    @Override
    public long[] read(long[] source, int at) {
        return Arrays.copyOfRange(source, at, at + words);
    }
}
