package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardRemoval;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Sets or removes the time at which a key is deleted. The sender has checked that a leaderboard has
 * members.
 *
 * @param millis a duration, a time since 1970, or {@link KeyRow#NEVER}
 * @param isRelative whether {@code millis} counts from the time of the log
 * @param conditions the options of {@code EXPIRE} as bits
 */
@Message(value = 0x0261, format = 3)
public record SetExpiry(int tenant, String key, long millis, boolean isRelative, int conditions)
        implements KeyCommand, FreesSpace, BoardRemoval {
    /** {@code NX}: only a key that does not expire. */
    public static final int IF_LASTING = 1;

    /** {@code XX}: only a key that expires. */
    public static final int IF_EXPIRING = 2;

    /** {@code GT}: only to a later time. */
    public static final int IF_LATER = 4;

    /** {@code LT}: only to an earlier time. */
    public static final int IF_EARLIER = 8;

    /** The command of {@code PERSIST}. */
    public static SetExpiry never(int tenant, String key) {
        return new SetExpiry(tenant, key, KeyRow.NEVER, false, IF_EXPIRING);
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Id128 name = BoardKeys.name(tenant, key);
        Optional<KeyRow> row = state.keys().find(name).filter(one -> !one.hasExpired(moment));
        Optional<Leaderboard> board = state.find(name);
        long now = KeyRow.millis(moment);
        long after = isRelative ? now + Math.min(millis, KeyRow.NEVER - 1 - now) : millis;
        boolean isMissing = row.isEmpty() && (board.isEmpty() || state.keys().hasLeaderboardExpired(name, moment));
        if (isMissing || !isWanted(row.map(KeyRow::expiresAtMillis).orElse(KeyRow.NEVER), after)) {
            return Outcome.answered(KeyCommand.number(0));
        }
        return row.isPresent() || state.lifecycle().isPlain(board.orElseThrow())
                ? Outcome.logged(new KeyEvent.RedisExpirySet(after, this))
                : Outcome.refused(KeyRejection.LEADERBOARD_CANNOT_EXPIRE);
    }

    private boolean isWanted(long before, long after) {
        int met = (before == KeyRow.NEVER ? IF_LASTING : IF_EXPIRING)
                | (after > before ? IF_LATER : 0)
                | (after < before ? IF_EARLIER : 0);
        return (conditions & ~met) == 0;
    }
}
