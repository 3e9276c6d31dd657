package io.windlass.kernel.rule;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.table.RowType;

/**
 * Maps a client-visible name to its numeric handle in the partition.
 *
 * @param name a hash of tenant and id
 * @param handle the key of the named row
 */
public record NamedRow(Id128 name, long handle) {
    /** The word that holds the handle. */
    public static final int HANDLE = 2;

    /** The table with this name. */
    public static RowType<NamedRow> rows(String name) {
        return new Layout(name, /* isAppendOnly= */ true);
    }

    /** The same for names that can be removed. Snapshots and digests do not tell the two apart. */
    public static RowType<NamedRow> removableRows(String name) {
        return new Layout(name, /* isAppendOnly= */ false);
    }

    private record Layout(String name, boolean isAppendOnly) implements RowType<NamedRow> {
        @Override
        public int keyWords() {
            return 2;
        }

        @Override
        public int words() {
            return 3;
        }

        @Override
        public void write(NamedRow row, long[] words, int at) {
            words[at] = row.name.high();
            words[at + 1] = row.name.low();
            words[at + HANDLE] = row.handle;
        }

        @Override
        public NamedRow read(long[] words, int at) {
            return new NamedRow(new Id128(words[at], words[at + 1]), words[at + HANDLE]);
        }
    }
}
