package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowFollower;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The committed leaderboards by number and by season, and those that may have rows to free. */
public final class BoardIndex implements RowFollower {
    private static final int ENTRY_BYTES = 72;

    private final Leaderboards state;
    private final Rows<Leaderboard> boards;
    private final Rows<ClosedSeason> closed;
    private final NavigableSet<Long> numbers = new TreeSet<>();
    private final Map<Long, Long> bySeason = new HashMap<>();
    private final Set<Long> deleted = new LinkedHashSet<>();
    private final Set<Long> withPast = new LinkedHashSet<>();
    private final Set<Long> emptyKeys = new LinkedHashSet<>();

    /** The seasons whose leaderboard or size has changed in this frame. */
    private Set<Long> changed = new LinkedHashSet<>();

    /** The uncommitted keys that a draft has added to its numbers. */
    private int seen;

    BoardIndex(Leaderboards state, TableSource source) {
        this.state = state;
        this.boards = source.rows(Leaderboard.ROWS);
        this.closed = source.rows(ClosedSeason.ROWS);
    }

    /** The leaderboards from a number on, deleted ones included, read on demand. */
    public Stream<Leaderboard> from(long number) {
        return Stream.iterate(next(number), one -> one != 0, one -> next(one + 1))
                .map(state::leaderboard);
    }

    /** The lowest number of a leaderboard from {@code number} on, or 0. */
    public long next(long number) {
        if (!state.drafts().isDraft()) {
            return Objects.requireNonNullElse(numbers.ceiling(number), 0L);
        }
        // A draft follows no rows: it has the committed numbers and those written since.
        for (List<Key> keys = boards.uncommitted(); seen < keys.size(); seen++) {
            numbers.add(keys.get(seen).first());
        }
        return Stream.of(numbers, state.drafts().committed().index.numbers)
                .flatMap(set -> firstPresent(set, number).stream())
                .min(Long::compare)
                .orElse(0L);
    }

    private Optional<Long> firstPresent(NavigableSet<Long> set, long from) {
        return Stream.iterate(set.ceiling(from), Objects::nonNull, set::higher)
                .filter(number -> boards.contains(Key.of(number)))
                .findFirst();
    }

    /** The number of the leaderboard that has a season or a twin. */
    public Optional<Long> ownerOf(long season) {
        return ofSeason(season)
                .or(() -> ofSeason(season + 1)
                        .filter(owner -> state.numbered(owner)
                                .filter(Leaderboard::isRanged)
                                .isPresent()));
    }

    private Optional<Long> ofSeason(long season) {
        return Optional.ofNullable(bySeason.get(season))
                .or(() -> closed.find(Key.of(season)).map(ClosedSeason::leaderboard))
                .or(() -> state.past.archive.find(season).map(ArchivedSeason::leaderboard));
    }

    /** The deleted leaderboards, the oldest first. */
    Set<Long> deleted() {
        settled();
        return deleted;
    }

    /** The leaderboards that may have a season to archive. The caller removes those that have none. */
    Set<Long> withPast() {
        settled();
        return withPast;
    }

    /** The leaderboards without members that are mere Redis keys, the longest empty first. */
    Set<Long> emptyKeys() {
        settled();
        return emptyKeys;
    }

    /** A season has got its first member in memory, or lost its last. */
    void resized(long season) {
        changed.add(season);
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        Long number = words[at];
        List.of(numbers, deleted, withPast, emptyKeys).forEach(set -> set.remove(number));
        bySeason.remove(words[at + Leaderboard.SEASON]);
        changed.add(words[at + Leaderboard.SEASON]);
    }

    @Override
    public void enters(int row, long[] words, int at) {
        numbers.add(words[at]);
        bySeason.put(words[at + Leaderboard.SEASON], words[at]);
        changed.add(words[at + Leaderboard.SEASON]);
    }

    @Override
    public void moves(int from, int to, long[] words, int at) {}

    @Override
    public void settled() {
        if (!changed.isEmpty()) {
            changed.forEach(this::sort);
            changed = new LinkedHashSet<>();
        }
    }

    private void sort(long season) {
        Optional<Leaderboard> board = Optional.ofNullable(bySeason.get(season)).map(state::leaderboard);
        if (board.filter(row -> row.rules().tie() == Tie.DENSE && !row.isDeleted())
                .isPresent()) {
            state.view().ranking(season).prepareLevels();
        }
        if (board.isEmpty() || board.get().isDeleted()) {
            state.view().release(season);
            board.ifPresent(row -> deleted.add(row.number()));
        } else if (state.season(season).ordinal() > 1) {
            withPast.add(board.get().number());
        } else if (state.view().size(board.get()) == 0 && DropEmptyKeys.isMereKey(state, board.get())) {
            emptyKeys.add(board.get().number());
        } else {
            emptyKeys.remove(board.get().number());
        }
    }

    @Override
    public long memoryBytes() {
        return ENTRY_BYTES * (2L * numbers.size() + deleted.size() + withPast.size() + emptyKeys.size());
    }
}
