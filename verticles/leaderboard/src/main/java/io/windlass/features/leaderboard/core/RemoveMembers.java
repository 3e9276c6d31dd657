package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Removes members from a leaderboard: tenant u32 | leaderboard text | count u32 | users, a text
 * each.
 *
 * @param tenant the owning tenant
 * @param leaderboard the leaderboard id
 * @param players the members to remove
 */
@Message(value = 0x0205, format = 1)
public record RemoveMembers(int tenant, String leaderboard, List<Player> players)
        implements MemberChange, FreesSpace, BoardRemoval {
    @Override
    public String key() {
        return leaderboard;
    }

    @Override
    public void write(Sink sink) {
        sink.u32(tenant).text(leaderboard).u32(players.size());
        players.forEach(player -> sink.text(player.user()));
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Id128 name = BoardKeys.name(tenant, leaderboard);
        if (state.keys().hash(name, moment).isPresent()) {
            return Outcome.refused(KeyRejection.WRONG_TYPE);
        }
        Optional<Leaderboard> found = Members.of(state, name, moment).leaderboard();
        if (found.isPresent() && !found.get().rules().isRankedHere()) {
            return Outcome.refused(LeaderboardRejection.LEADERBOARD_SPREAD);
        }
        long there = players.stream()
                .distinct()
                .filter(one -> found.flatMap(row -> state.score(row, one)).isPresent())
                .count();
        return there == 0
                ? Outcome.answered(MembersRemoved.answer(0))
                : Outcome.logged(new MembersRemoved(there, found.orElseThrow().season(), this));
    }

    static RemoveMembers read(Source source) {
        int tenant = source.u32();
        String leaderboard = source.text();
        List<Player> players = source.list(source.u32(), item -> Player.of(tenant, leaderboard, item.text()));
        return new RemoveMembers(tenant, leaderboard, players);
    }
}
