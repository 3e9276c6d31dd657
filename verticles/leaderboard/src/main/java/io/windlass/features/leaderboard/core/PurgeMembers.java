package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Frees the rows of removed members. Sent by the node or an erasure, perhaps more than once. */
@Message(value = 0x0209, format = 3)
public record PurgeMembers(List<Id128> members) implements LeaderboardCommand, FreesSpace {
    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        return members.stream().anyMatch(member -> state.tombstone(member).isPresent())
                ? Outcome.logged(new MembersPurged(this))
                : Outcome.answered(Answer.done());
    }
}
