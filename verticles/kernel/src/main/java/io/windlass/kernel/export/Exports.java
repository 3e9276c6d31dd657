package io.windlass.kernel.export;

import io.windlass.kernel.table.NumberedRowType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The position of each sink in the events of a partition, a row for each sink: 0 number, 1
 * sequence.
 */
public final class Exports {
    static final RowType<Reached> ROWS = new Layout();

    private final Rows<Reached> rows;
    private final List<BooleanSupplier> exporters = new ArrayList<>();

    /** The last sequence that a sink has received. */
    record Reached(long sink, long sequence) {}

    Exports(TableSource source) {
        this.rows = source.rows(ROWS);
    }

    /** The newest event that a sink is known to have received, 0 for none. */
    public long reached(int sink) {
        return sink > rows.count() ? 0 : rows.word(sink, 1);
    }

    void reach(int sink, long sequence) {
        for (long missing = rows.count() + 1; missing < sink; missing++) {
            rows.put(new Reached(missing, 0));
        }
        rows.put(new Reached(sink, sequence));
    }

    private static final class Layout implements NumberedRowType<Reached> {
        @Override
        public String name() {
            return "exports";
        }

        @Override
        public int words() {
            return 2;
        }

        @Override
        public void write(Reached row, long[] words, int at) {
            words[at] = row.sink;
            words[at + 1] = row.sequence;
        }

        @Override
        public Reached read(long[] words, int at) {
            return new Reached(words[at], words[at + 1]);
        }
    }

    /** Lets a split wait while an exporter of this replica has sent more than it has logged. */
    public void settleWith(BooleanSupplier isSettled) {
        exporters.add(isSettled);
    }

    boolean isSettled() {
        return exporters.stream().allMatch(BooleanSupplier::getAsBoolean);
    }
}
