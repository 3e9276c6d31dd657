package io.windlass.features.leaderboard.archive;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;

/**
 * Gives the rows of a table their numbers, from 1. After the highest it begins a new lap, and skips the numbers in use.
 */
public final class Numbering {
    static final RecordTable<Long, NumbersPassed> ROWS =
            RecordTable.of("leaderboard-numbering", Long.class, NumbersPassed.class);

    private final Rows<?> rows;
    private final Records<Long, NumbersPassed> counts;
    private final long highest;

    /** The numbers given or skipped in all laps. Until freeing begins, the count of the rows stands for it. */
    record NumbersPassed(long highest, long count) {}

    /** Each table has another {@code highest} number. */
    Numbering(TableSource source, RowType<?> table, long highest) {
        this.rows = source.rows(table);
        this.counts = ROWS.in(source);
        this.highest = highest;
    }

    /** Whether one number is free, or two consecutive ones. */
    public boolean hasRoom(int width) {
        return rows.count() + 1 < (width == 1 || passed() + width <= highest ? highest : highest / 2);
    }

    /** The number that {@link #take} gives to a single row. */
    public long next() {
        return skip(1) % highest + 1;
    }

    /** Returns the first of {@code width} consecutive numbers, whose rows the event must add. */
    public long take(int width) {
        long before = skip(width);
        if (mayHaveFreed()) {
            counts.put(new NumbersPassed(highest, before + width));
        }
        return before % highest + 1;
    }

    /** Whether no number was ever given. */
    public boolean isUnused() {
        return passed() == 0;
    }

    /** Whether freeing has begun, which proves that the partition writes format 5. */
    public boolean mayHaveFreed() {
        return counts.contains(highest);
    }

    /** Called by events of format 5 only. */
    public void beginFreeing() {
        counts.put(new NumbersPassed(highest, passed()));
    }

    void free(long number) {
        beginFreeing();
        rows.remove(Key.of(number));
    }

    /** The last lap that has passed a number, from 0. At most one row with the number is freed in each. */
    long lap(long number) {
        return Math.floorDiv(passed() - number, highest);
    }

    private long passed() {
        return counts.find(highest).map(NumbersPassed::count).orElse(rows.count());
    }

    private long skip(int width) {
        long before = passed();
        while (!isFree(before % highest + 1) || !isFree(before % highest + width)) {
            before++;
        }
        return before;
    }

    private boolean isFree(long number) {
        return number <= highest && !rows.contains(Key.of(number));
    }
}
