package io.windlass.kernel.format;

import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.NumberedRowType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;

/**
 * The log format of a partition. Once raised, it is stored in one row: word 0 is the key 1, word 1
 * the format.
 */
public final class Formats {
    /** The format that every partition begins with. */
    public static final int FIRST = 1;

    static final RowType<InUse> ROWS = new Layout();

    private final Rows<InUse> rows;
    private final StagedChain chain;
    private final SplitState split;

    /** The format in which events are written. */
    record InUse(int format) {}

    Formats(TableSource source) {
        this.rows = source.rows(ROWS);
        this.chain = new StagedChain(source);
        this.split = new SplitState(source, () -> inUse() >= Fork.WHOLE_FORMAT);
    }

    public StagedChain chain() {
        return chain;
    }

    public SplitState split() {
        return split;
    }

    /** The newest format that events are written in. */
    public int inUse() {
        return read(rows);
    }

    /** The format that a partition has stored, for the rules of other features. */
    public static int storedIn(TableSource source) {
        return source.foreignRows(ROWS).map(Formats::read).orElse(FIRST);
    }

    /** Whether a partition has stored at least {@code format}. Tables without this feature know no older one. */
    public static boolean isReached(TableSource source, int format) {
        return source.foreignRows(ROWS).isEmpty() || storedIn(source) >= format;
    }

    private static int read(Rows<InUse> rows) {
        return rows.count() == 0 ? FIRST : (int) rows.word(1, 1);
    }

    void raise(int format) {
        rows.put(new InUse(format));
    }

    private static final class Layout implements NumberedRowType<InUse> {
        @Override
        public String name() {
            return "formats";
        }

        @Override
        public int words() {
            return 2;
        }

        @Override
        public void write(InUse row, long[] words, int at) {
            words[at] = 1;
            words[at + 1] = row.format;
        }

        @Override
        public InUse read(long[] words, int at) {
            return new InUse((int) words[at + 1]);
        }
    }
}
