package io.windlass.features.leaderboard.archive;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Frees the rows of leaderboards and seasons, and keeps in files what readers of old events need of them. Events name
 * them by numbers, which come again, so an entry says when its number was in use. Reads may throw {@link
 * RowNotFetchedException}.
 *
 * <pre>
 *   list                   index      entry
 *   1, leaderboard         lap        opened at u64 | tenant u32 | id text | seasons u32 | by whole ids u8
 *                                     | decimals u8
 *   2, season              lap        began at u64 | ordinal u32; none for a first season
 *   name                   from 0     flags u8 of its last leaderboard
 * </pre>
 */
public final class FreedRows {
    private static final RowType<long[]> LISTS = AgeingLists.table("leaderboard-freed");
    public static final List<RowType<?>> TABLES = List.of(Numbering.ROWS, LISTS, SpreadLog.GAPS);

    private static final long BOARD = 1;
    private static final long SEASON = 2;

    public final Numbering boardNumbers;
    public final Numbering seasonNumbers;

    private final AgeingLists lists;
    private final Rows<Leaderboard> boards;
    private final Rows<Season> seasons;
    private final ByteStore texts;
    private final Records<Long, BoardOptions.OptionsRow> options;

    /** A leaderboard as notices name it, with the ordinal of its last season. */
    public record BoardName(int tenant, String id, int seasons, boolean hashesWholeIds, int decimals) {}

    public FreedRows(TableSource source) {
        this.boardNumbers = new Numbering(source, Leaderboard.ROWS, Integer.MAX_VALUE);
        this.seasonNumbers = new Numbering(source, Season.ROWS, Score.SEASONS_MAX);
        this.lists = new AgeingLists(source.rows(LISTS));
        this.boards = source.rows(Leaderboard.ROWS);
        this.seasons = source.rows(Season.ROWS);
        this.texts = source.bytes();
        this.options = BoardOptions.ROWS.in(source);
    }

    /** Frees a leaderboard with its only season. Called by events only. */
    public void freeBoard(Leaderboard row, long sequence) {
        BoardName name = nameOf(row);
        Sink entry = new Sink(0)
                .u64(row.openedAtNanos())
                .u32(name.tenant)
                .text(name.id)
                .u32(name.seasons)
                .u8(name.hashesWholeIds ? 1 : 0)
                .u8(name.decimals);
        lists.add(new Id128(BOARD, row.number()), boardNumbers.lap(row.number()), entry, sequence);
        freeSeason(row.season(), sequence);
        if (row.isRanged()) {
            freeSeason(row.twin().season(), sequence);
        }
        texts.remove(row.idReference());
        options.removeIfPresent(row.number());
        boardNumbers.free(row.number());
    }

    /** Called by events only. */
    public void freeSeason(long number, long sequence) {
        Season row = season(number);
        if (row.ordinal() > 1) {
            lists.add(
                    new Id128(SEASON, number),
                    seasonNumbers.lap(number),
                    new Sink(0).u64(row.beganAtNanos()).u32(row.ordinal()),
                    sequence);
        }
        seasonNumbers.free(number);
    }

    /** The number of times that a name was freed. */
    public long timesFreed(Id128 name) {
        return lists.size(name);
    }

    /** Notes the flags of the last leaderboard with a name. Called by events only. */
    public void freeName(Id128 name, long timesFreed, Leaderboard last, long sequence) {
        int flags = last.flags() | (last.rules().isSpread() ? Leaderboard.WAS_SPREAD : 0);
        lists.add(name, timesFreed, new Sink(1).u8(flags), sequence);
    }

    /** The flags that {@link #freeName} noted last. */
    public Optional<Integer> flagsOf(Id128 name) {
        return lists.last(name).map(entry -> entry.bytes().u8());
    }

    /** The leaderboard that had a number at an event, unless it is freed. */
    public Optional<Leaderboard> present(long number, Moment event) {
        return boards.find(Key.of(number))
                .filter(row -> boardNumbers.lap(number) == 0 || row.openedAtNanos() <= event.timeNanos());
    }

    /** The leaderboard that had a number at an event. */
    public BoardName board(long number, Moment event) {
        return present(number, event).map(this::nameOf).orElseGet(() -> {
            Source entry = find(new Id128(BOARD, number), boardNumbers, event).orElseThrow();
            return new BoardName(entry.u32(), entry.text(), entry.u32(), entry.u8() == 1, entry.u8());
        });
    }

    /** The ordinal of the season that had a number at an event. */
    public int ordinal(long number, Moment event) {
        return seasons.find(Key.of(number))
                .filter(row -> seasonNumbers.lap(number) == 0 || row.beganAtNanos() <= event.timeNanos())
                .map(Season::ordinal)
                .or(() -> find(new Id128(SEASON, number), seasonNumbers, event).map(Source::u32))
                .orElse(1);
    }

    private Optional<Source> find(Id128 list, Numbering numbers, Moment event) {
        for (long lap = numbers.lap(1); lap >= 0; lap--) {
            Optional<AgeingLists.Entry> entry = lists.find(list, lap);
            if (entry.isPresent() && entry.get().bytes().u64() <= event.timeNanos()) {
                return entry.filter(one -> one.sequence() > event.sequence()).map(AgeingLists.Entry::bytes);
            }
        }
        return Optional.empty();
    }

    private BoardName nameOf(Leaderboard row) {
        return new BoardName(
                row.tenant(),
                new String(texts.get(row.idReference()), StandardCharsets.UTF_8),
                season(row.season()).ordinal(),
                row.hashesWholeIds(),
                BoardOptions.of(options, row.number()).decimals());
    }

    private Season season(long number) {
        return seasons.find(Key.of(number)).orElseThrow();
    }
}
