package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.keyspace.HashField;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.NamedRow;
import java.util.Optional;

/** The holders of memory: each leaderboard with all its seasons, and each hash. */
public final class BoardHolders {
    public static final Holder.Kind LEADERBOARD =
            new Holder.Kind("leaderboard", "end its season, remove players or delete it");
    public static final Holder.Kind HASH = new Holder.Kind("hash", "remove fields or delete it");

    private BoardHolders() {}

    /** Whether a player has a score in a season, by default the current one. */
    static boolean isKnown(Leaderboards state, Player player, Optional<Long> season) {
        return state.find(player.leaderboardName())
                .flatMap(row -> state.inSeason(row, season))
                .flatMap(row -> state.score(row, player))
                .isPresent();
    }

    /** The growth by a report with texts. */
    static Growth growth(Leaderboards state, ReportScore score, Profile.Change change) {
        Player player = score.player();
        Optional<Long> season = score.report().season();
        if (!isKnown(state, player, season)) {
            return Growth.NEW_ITEM;
        }
        Leaderboard row = state.find(player.leaderboardName())
                .flatMap(now -> state.inSeason(now, season))
                .orElseThrow();
        Profile old = state.profiles().of(row, row.member(player));
        Profile.Change replaced = new Profile.Change(
                change.name().map(any -> old.name()), change.metadata().map(any -> old.metadata()));
        return change.bytes() > replaced.bytes() ? Growth.CHANGE : Growth.NONE;
    }

    /** The number of a holder's fields, or of the committed members of its current season. */
    public static long items(Leaderboards state, Holder holder) {
        Id128 name = BoardKeys.name(holder.tenant(), holder.name());
        return state.keys().find(name).map(row -> row.contents().size()).orElse(0L)
                + state.find(name).map(state.drafts().committed().view()::size).orElse(0);
    }

    /** The holder of a committed row. */
    public static Optional<Holder> of(Leaderboards state, Object row) {
        if (row instanceof HashField field) {
            return state.keys().ownerOf(field).flatMap(key -> of(state, key));
        }
        if (row instanceof KeyRow key) {
            return Optional.of((key.isHash() ? HASH : LEADERBOARD).of(key.tenant(), key.id()));
        }
        if (row instanceof Score score && state.staged.sets.contains(score.season())) {
            Formula formula = state.staged.sets.get(score.season()).formula();
            return Optional.of(LEADERBOARD.of(formula.tenant(), formula.key()));
        }
        // Otherwise a new leaderboard would answer for a deleted one with its id.
        return number(state, row)
                .flatMap(state::numbered)
                .filter(board -> !board.isDeleted())
                .map(board -> LEADERBOARD.of(board.tenant(), state.idOf(board)));
    }

    private static Optional<Long> number(Leaderboards state, Object row) {
        if (row instanceof Score score) {
            return state.index.ownerOf(score.season());
        }
        if (row instanceof Season season) {
            return state.index.ownerOf(season.number());
        }
        if (row instanceof Profiles.ScoreMetadata texts) {
            return state.row(texts.member()).flatMap(score -> number(state, score));
        }
        if (row instanceof Profiles.PlayerName name) {
            return Optional.of(name.holder().leaderboard());
        }
        if (row instanceof ArchivedSeason season) {
            return Optional.of(season.leaderboard());
        }
        if (row instanceof NamedRow name) {
            return Optional.of(name.handle());
        }
        return row instanceof Leaderboard board ? Optional.of(board.number()) : Optional.empty();
    }
}
