package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.archive.HandleTags;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.archive.SpreadLog;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Spread;
import io.windlass.features.leaderboard.keyspace.KeyLock;
import io.windlass.features.leaderboard.keyspace.Keyspace;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.features.leaderboard.season.Grace;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.features.leaderboard.staging.StagedSets;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.RowType;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the leaderboards in a split. Both children keep the numbers of all leaderboards and seasons, so handles and
 * old events keep their meaning. A child deletes the keys of its sibling, and their rows are freed as after any
 * deletion. Of a spread leaderboard it drops the members of its sibling at once, and the archived ones in steps.
 */
public final class BoardDivision {
    private final Leaderboards state;
    private final Fork fork;

    /** The seasons and twins of the spread leaderboards, by number. */
    private final Map<Long, Leaderboard> spreadSeasons = new HashMap<>();

    private BoardDivision(Leaderboards state, Fork fork) {
        this.state = state;
        this.fork = fork;
    }

    /** The rules of all tables. The tally of a spread season goes round the partitions, so it must end first. */
    public static Division<Leaderboards> rules() {
        return Ranges.CHANNELS
                .divide(new Division<Leaderboards>())
                .prepared(KeyRule::keepTogether)
                .drained(KeyLock.ROWS)
                .awaiting(state -> !state.winners().hasSpreadTallies())
                .copied(
                        Leaderboards.NAMES,
                        Leaderboards.EVENTS,
                        Spread.ROWS,
                        Season.ROWS,
                        ClosedSeason.ROWS,
                        Profiles.Erasure.ROWS)
                .copied(Lifecycle.Successor.ROWS, SpreadLog.CHANGES, Lifecycle.SeasonTie.ROWS)
                .copied(BoardOptions.ROWS, Grace.ROWS, HandleTags.ROWS)
                .copied(StagedSets.TABLES.toArray(RowType<?>[]::new))
                .kept(Winners.Tally.ROWS, (state, row, fork) -> fork.takes(home(state, row.leaderboard())))
                .kept(Winners.Unsent.ROWS, (state, row, fork) -> fork.takes(home(state, row.leaderboard())))
                .sampled(state -> state.scores.count(), BoardDivision::takesScore)
                .sampled(state -> state.keys().count(), BoardDivision::takesKey)
                .inherited(Ranges.SeasonTotal.ROWS)
                .copied(FreedRows.TABLES.toArray(RowType<?>[]::new))
                .copied(SeasonArchive.TABLES.toArray(RowType<?>[]::new))
                .by(
                        (state, fork) -> state.keys().keep(row -> fork.takes(route(state, row.tenant(), row.id()))),
                        Keyspace.tablesAfter().toArray(RowType<?>[]::new))
                .by(
                        (state, fork) -> new BoardDivision(state, fork).divide(),
                        Leaderboard.ROWS,
                        Lifecycle.Zone.ROWS,
                        Remains.Rest.ROWS,
                        Ranges.RangedBoard.ROWS,
                        Score.ROWS,
                        Profiles.PlayerName.ROWS,
                        Profiles.ScoreMetadata.ROWS);
    }

    private static Route home(Leaderboards state, long leaderboard) {
        Leaderboard row = state.leaderboard(leaderboard);
        return route(state, row.tenant(), state.idOf(row));
    }

    private static Route route(Leaderboards state, int tenant, String key) {
        return KeyRule.of(state).orElse(KeyRule.COLONS).route(tenant, key);
    }

    private void divide() {
        for (Leaderboard row : state.index.from(1).toList()) {
            state.ranges.moveTo(row, fork.partition());
            if (row.isDeleted()) {
                continue;
            }
            if (row.rules().isSpread()) {
                addSeasons(row);
            } else if (!fork.takes(home(state, row.number()))) {
                state.lifecycle().delete(row);
            }
        }
        // The last row fills the place of a removed one.
        for (int place = (int) state.scores.count() - 1; place >= 0 && !spreadSeasons.isEmpty(); place--) {
            Leaderboard board = spreadSeasons.get((long) Score.season(state.scores.wordAt(place, Score.OWNERS)));
            if (board != null) {
                divide(board, state.row(state.view().member(place)).orElseThrow());
            }
        }
    }

    /** The rule that a split in format 5 would go by, see {@link KeyRule#keepTogether}. */
    private static KeyRule ruleAfter(Leaderboards state, Fork fork) {
        return KeyRule.of(state).orElse(fork.partitions() == 2 ? KeyRule.TOGETHER : KeyRule.COLONS);
    }

    private static boolean takesKey(Leaderboards state, int place, Fork fork) {
        var row = state.keys().at(place);
        return fork.takes(ruleAfter(state, fork).route(row.tenant(), row.id()));
    }

    private static boolean takesScore(Leaderboards state, int place, Fork fork) {
        Score score = state.row(state.view().member(place)).orElseThrow();
        return state.index
                .ownerOf(score.season())
                .flatMap(state::numbered)
                .filter(board -> !board.isDeleted())
                .map(board -> board.rules().isSpread()
                        ? board.home(state.userOf(score))
                        : ruleAfter(state, fork).route(board.tenant(), state.idOf(board)))
                .filter(fork::takes)
                .isPresent();
    }

    private void addSeasons(Leaderboard row) {
        for (Season season : state.seasons(row, Integer.MAX_VALUE)) {
            Leaderboard then = row.in(season.number(), Leaderboard.NEVER);
            spreadSeasons.put(then.season(), then);
            state.past
                    .archive
                    .find(season.number())
                    .filter(archived -> archived.length() > 0)
                    .ifPresent(archived -> state.past.archive.seasons.put(archived.in(ArchivedSeason.Stage.DIVIDING)));
            if (row.isRanged()) {
                spreadSeasons.put(then.twin().season(), then.twin());
            }
        }
    }

    private void divide(Leaderboard board, Score score) {
        Route user = board.home(state.userOf(score));
        if (board.isTwin() ? !state.ranges.holds(board, score) : !fork.takes(user)) {
            state.profiles().removeName(new Profiles.Holder(board.number(), board.nameKey(score.member())));
            state.purge(score);
        } else if (board.isTwin()) {
            state.scores.put(score.having(
                    Ranges.copy(score, user.partition(fork.partitions()).orElseThrow())));
        }
    }
}
