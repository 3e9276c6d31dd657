package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Standings;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.feature.ExportedFeature.NoticePage;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the committed scores of all seasons as notices, page by page. Scores that are ranked outside are left out.
 *
 * @param leaderboard the number of the leaderboard to read; 0 at the end
 * @param ordinal the newest of its seasons that is left
 * @param after the last score that was read in that season
 */
public record ScoreExport(Leaderboards state, long leaderboard, int ordinal, Optional<RankKey> after)
        implements Supplier<NoticePage> {
    private static final int PAGE = 1_000;

    /** Begins at the first leaderboard from a number on. */
    public static ScoreExport from(Leaderboards state, long number) {
        return new ScoreExport(state, state.index.next(number), Integer.MAX_VALUE, Optional.empty());
    }

    @Override
    public NoticePage get() {
        if (leaderboard == 0) {
            return new NoticePage(List.of(), Optional.empty());
        }
        Optional<Leaderboard> board = state.numbered(leaderboard)
                .filter(row -> !row.isDeleted() && !row.rules().isOutside());
        Optional<Season> season = board.stream()
                .flatMap(row -> state.seasons(row, Integer.MAX_VALUE).stream())
                .filter(one -> one.ordinal() <= ordinal)
                .findFirst();
        return season.isEmpty()
                ? new NoticePage(List.of(), Optional.of(from(state, leaderboard + 1)))
                : page(
                        board.orElseThrow().in(season.get().number(), Leaderboard.NEVER),
                        season.get().ordinal());
    }

    private NoticePage page(Leaderboard board, int season) {
        if (state.past.isDividing(board.season())) {
            return new NoticePage(List.of(), Optional.of(this));
        }
        Standings ranks = state.standings(board);
        int first = season == ordinal && after.isPresent() ? ranks.placeAfter(board, after.get()) : 0;
        String id = state.idOf(board);
        List<Notice> notices = ranks.read(board, first, PAGE).stream()
                .map(entry -> LeaderboardDocuments.notice(
                        Player.of(board.tenant(), id, entry.user()),
                        season,
                        Optional.of(entry.points()),
                        entry.decimals()))
                .toList();
        ScoreExport next = notices.size() < PAGE
                ? new ScoreExport(state, leaderboard, season - 1, Optional.empty())
                : new ScoreExport(state, leaderboard, season, Optional.of(ranks.keyAt(board, first + PAGE - 1)));
        return new NoticePage(notices, Optional.of(next));
    }
}
