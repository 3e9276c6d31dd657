package io.windlass.features.leaderboard.archive;

import io.windlass.features.leaderboard.board.Spread;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The numbered openings and other changes of spread leaderboards. Those of freed leaderboards leave gaps. */
public final class SpreadLog {
    public static final RecordTable<Long, SpreadChange> CHANGES =
            RecordTable.of("leaderboard-spread-changes", Long.class, SpreadChange.class);
    static final RecordTable<Long, GapEnd> GAPS = RecordTable.of("leaderboard-spread-gaps", Long.class, GapEnd.class);

    /** The key of the row that has the length of all gaps together. */
    private static final long ALL_GAPS = -1;

    private final Rows<Spread> rows;
    private final Records<Long, SpreadChange> changes;
    private final Records<Long, GapEnd> gaps;

    /**
     * The meaning of a {@link Spread} row that is no opening: a deletion, the end of a season, or
     * else new settings.
     *
     * @param endedSeason the ordinal of the season that has ended or was deleted, or 0
     */
    public record SpreadChange(long number, boolean isDeletion, long endedSeason) {}

    /** The first or the last number of a gap. Gaps that touch are joined. */
    record GapEnd(long number, long length) {}

    public SpreadLog(TableSource source) {
        this.rows = source.rows(Spread.ROWS);
        this.changes = CHANGES.in(source);
        this.gaps = GAPS.in(source);
    }

    /** The newest number, or 0. */
    public long count() {
        return rows.count() + gapAt(ALL_GAPS);
    }

    public Optional<Spread> find(long number) {
        return rows.find(Key.of(number));
    }

    /** Empty for an opening. */
    public Optional<SpreadChange> change(long number) {
        return changes.find(number);
    }

    /** The rows in order. */
    public Stream<Spread> all() {
        long last = count();
        return Stream.iterate(next(0), number -> number <= last, this::next).flatMap(number -> find(number).stream());
    }

    public Stream<Spread> openings() {
        return all().filter(row -> !changes.contains(row.number()));
    }

    public void addOpening(long number, long leaderboard) {
        rows.put(new Spread(number, leaderboard));
    }

    public void addChange(long leaderboard, boolean isDeletion, long endedSeason) {
        long number = count() + 1;
        rows.put(new Spread(number, leaderboard));
        changes.put(new SpreadChange(number, isDeletion, endedSeason));
    }

    /** Passes the next numbers up to {@code last}. */
    public void skipTo(long last) {
        addGap(count() + 1, last);
    }

    /** Frees all changes of some leaderboards. */
    public void free(Set<Long> leaderboards) {
        if (leaderboards.isEmpty()) {
            return;
        }
        for (Spread row :
                all().filter(one -> leaderboards.contains(one.leaderboard())).toList()) {
            rows.remove(Key.of(row.number()));
            changes.removeIfPresent(row.number());
            addGap(row.number(), row.number());
        }
    }

    private void addGap(long first, long last) {
        long from = first - gapAt(first - 1);
        long to = last + gapAt(last + 1);
        gaps.removeIfPresent(first - 1);
        gaps.removeIfPresent(last + 1);
        gaps.put(new GapEnd(from, to - from + 1));
        gaps.put(new GapEnd(to, to - from + 1));
        gaps.put(new GapEnd(ALL_GAPS, gapAt(ALL_GAPS) + last - first + 1));
    }

    private long next(long number) {
        return number + 1 + gapAt(number + 1);
    }

    private long gapAt(long end) {
        return gaps.count() == 0 ? 0 : gaps.find(end).map(GapEnd::length).orElse(0L);
    }
}
