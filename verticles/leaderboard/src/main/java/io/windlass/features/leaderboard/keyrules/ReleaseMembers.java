package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.RemoveMembers;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Removes members that were copied to another partition. A member whose score has changed since
 * then stays, so that no acknowledged write is lost. Only nodes of format 3 send it.
 *
 * @param copied at most {@link ReplaceMembers#MEMBERS_MAX} members, with the scores of the copy
 */
@Message(value = 0x0267, format = 3)
public record ReleaseMembers(int tenant, String key, List<ReplaceMembers.Member> copied)
        implements KeyCommand, FreesSpace {
    @Override
    public int bytes() {
        return KeyCommand.super.bytes() + copied.size() * ReplaceMembers.MEMBER_BYTES;
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Id128 name = BoardKeys.name(tenant, key);
        Members members = Members.of(state, name, moment);
        List<Player> unchanged = copied.stream()
                .filter(one -> members.score(BoardKeys.member(name, one.name())).equals(Optional.of(one.score())))
                .map(one -> Player.of(tenant, key, one.name()))
                .toList();
        return new RemoveMembers(tenant, key, unchanged).decide(state, moment);
    }
}
