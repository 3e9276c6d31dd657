package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rehearsal;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives rules the ranks, which exist for committed rows only. A draft is a state over a {@link Rehearsal}: it takes
 * events, ranks all that is decided or drafted, and lasts for one decision.
 */
public final class Drafts {
    /** Bounds the time and the memory of one decision. */
    public static final int ROWS_MAX = 600_000;

    private final Leaderboards state;
    private final TableSource source;
    private final Leaderboards committed;
    private final Map<Long, DraftRanking> bySeason = new HashMap<>();
    private int seen;

    Drafts(Leaderboards state, TableSource source, Leaderboards committed) {
        this.state = state;
        this.source = source;
        this.committed = committed;
    }

    /** A new draft over this state. */
    public Leaderboards begin() {
        return new Leaderboards(
                Rehearsal.begin(source, (long) ROWS_MAX * Rehearsal.ROW_WORK), state.sets(), Optional.of(committed));
    }

    Leaderboards committed() {
        return committed;
    }

    /** Whether the season with a number has a committed row. */
    public boolean isCommitted(long season) {
        return committed.seasons.contains(Key.of(season));
    }

    public boolean isDraft() {
        return source instanceof Rehearsal;
    }

    /** Whether a leaderboard that is ranked here has no member. Any rule may ask. */
    public boolean isEmpty(Leaderboard board) {
        return committed.view().members(board.season(), 0, 1).stream()
                        .noneMatch(best -> state.score(best).isPresent())
                && (isDraft() ? this : begin().drafts()).ranking(board).size() == 0;
    }

    /** Whether a draft has scores that were set or revoked after the committed event at {@code sequence}. */
    public boolean hasScoresAfter(Leaderboard board, long sequence) {
        return ranking(board).isChanged()
                || board.revokedAt() > sequence
                || committed.view().ranking(board.season()).newestSequence() > sequence;
    }

    /** The ranking in a draft. */
    DraftRanking ranking(Leaderboard board) {
        Rows<Score> scores = source.rows(Score.ROWS);
        for (List<Key> keys = scores.uncommitted(); seen < keys.size(); seen++) {
            Id128 member = new Id128(keys.get(seen).first(), keys.get(seen).second());
            Optional<Score> before = committed.score(member);
            Optional<Score> after = state.score(member);
            state.row(member)
                    .or(() -> before)
                    .ifPresent(row -> ranking(row.season()).change(member, before, after));
        }
        return ranking(board.season());
    }

    private DraftRanking ranking(long season) {
        return bySeason.computeIfAbsent(season, any -> new DraftRanking(state, committed, season, (Rehearsal) source));
    }
}
