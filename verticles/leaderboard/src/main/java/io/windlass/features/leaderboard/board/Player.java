package io.windlass.features.leaderboard.board;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * A user on a leaderboard, as clients name them: tenant u32 | leaderboard text | user text.
 *
 * @param tenant the owning tenant
 * @param leaderboard the leaderboard id
 * @param user the user id
 * @param leaderboardName the hashed key of the leaderboard
 * @param member the hashed key of the user on that leaderboard
 */
public record Player(int tenant, String leaderboard, String user, Id128 leaderboardName, Id128 member) {
    public static Player of(int tenant, String leaderboard, String user) {
        Id128 name = BoardKeys.name(tenant, leaderboard);
        return new Player(tenant, leaderboard, user, name, BoardKeys.member(name, user));
    }

    public void write(Sink sink) {
        sink.u32(tenant).text(leaderboard).text(user);
    }

    public static Player read(Source source) {
        return of(source.u32(), source.text(), source.text());
    }
}
