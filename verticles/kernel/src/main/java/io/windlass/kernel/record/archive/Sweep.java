package io.windlass.kernel.record.archive;

import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.RowFollower;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Picks the committed rows of a table that have not changed for the longest time, a bounded number
 * in each call. Its times are this node's own, and no rule reads them.
 */
final class Sweep implements RowFollower {
    private static final long TICK_NANOS = 250_000_000;

    /** A changed row stays for this time, so that watchers see the change. */
    private static final long REST_TICKS = 5;

    /** The pause before a row that was examined, and is still there, is examined again. */
    private static final long AGAIN_TICKS = 240;

    private static final int WINDOW = 8_192;
    private static final int PICKED_MAX = 1_024;
    private static final int UNFINISHED_MAX = 256;

    /** A sixteenth of the kept rows leave together, since each batch rewrites nodes of indexes. */
    private static final int BATCH_SHARE = 16;

    private final int kept;

    /** The tick from which each row may be examined. */
    private long[] readyAt = {};

    private long tick;
    private int cursor;

    Sweep(int kept) {
        this.kept = kept;
    }

    /** The numbers of some rows that should leave a table of {@code count} rows. */
    List<Integer> next(int count, Deadlines deadlines, IntPredicate isFinished) {
        tick = deadlines.nowNanos() / TICK_NANOS;
        if (count < readyAt.length / 4) {
            readyAt = Arrays.copyOf(readyAt, 2 * count);
        }
        List<Integer> picked = new ArrayList<>();
        if (count - kept <= kept / BATCH_SHARE) {
            return picked;
        }
        deadlines.again();
        int first = cursor % count;
        int size = Math.min(WINDOW, count);
        long[] ready = new long[size];
        int found = 0;
        for (int i = 0; i < size; i++) {
            long at = readyAt[(first + i) % count];
            // A time beyond the longest pause comes from a clock that was set back.
            if (at <= tick || at > tick + AGAIN_TICKS) {
                ready[found++] = at * WINDOW + i;
            }
        }
        Arrays.sort(ready, 0, found);
        int wanted = Math.min(PICKED_MAX, count - kept);
        for (int i = 0; i < found && picked.size() < wanted && i < UNFINISHED_MAX + 2 * picked.size(); i++) {
            int row = (first + (int) (ready[i] % WINDOW)) % count;
            readyAt[row] = tick + AGAIN_TICKS;
            if (isFinished.test(row)) {
                picked.add(row);
            }
        }
        cursor = first + size;
        return picked;
    }

    @Override
    public void enters(int row, long[] words, int at) {
        if (row >= readyAt.length) {
            readyAt = Arrays.copyOf(readyAt, row + row / 2 + 16);
        }
        readyAt[row] = tick + REST_TICKS;
    }

    @Override
    public void leaves(int row, long[] words, int at) {}

    @Override
    public void moves(int from, int to, long[] words, int at) {
        readyAt[to] = readyAt[from];
    }

    @Override
    public long memoryBytes() {
        return (long) readyAt.length * Long.BYTES;
    }
}
