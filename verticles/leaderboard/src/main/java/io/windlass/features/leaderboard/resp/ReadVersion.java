package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/** Reads the version of a key for {@code WATCH}. It is the same on all replicas. */
record ReadVersion(int tenant, String key) implements Lookup<Leaderboards, WatchedKey> {
    @Override
    public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<WatchedKey> found) {
        return Members.of(state, BoardKeys.name(tenant, key), now).isRankedHere()
                ? Lookup.done(found, new WatchedKey(key, now.sequence(), version(state, now)))
                : new Finding.Found<>(Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD));
    }

    /** The version shows removals, and the sequence all writes, also those that were undone. */
    boolean hasChanged(WatchedKey watched, Leaderboards draft, Moment now) {
        Id128 name = BoardKeys.name(tenant, key);
        return !version(draft, now).equals(watched.version())
                || draft.keys().wasWrittenAfter(name, watched.sequence())
                || draft.find(name)
                        .filter(board -> draft.drafts().hasScoresAfter(board, watched.sequence()))
                        .isPresent();
    }

    private String version(Leaderboards state, Moment now) {
        Id128 name = BoardKeys.name(tenant, key);
        Members members = Members.of(state, name, now);
        long changedAt = state.keys()
                .find(name)
                .filter(row -> !row.hasExpired(now))
                .map(KeyRow::changedAt)
                .orElse(0L);
        return members.leaderboard().map(Leaderboard::season).orElse(0L) + ":" + members.size() + ":" + changedAt;
    }
}
