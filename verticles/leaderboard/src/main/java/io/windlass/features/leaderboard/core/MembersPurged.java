package io.windlass.features.leaderboard.core;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** The rows of removed members were freed. A member that has a score again keeps its row. */
@Message(value = 0x0287, format = 3)
record MembersPurged(PurgeMembers cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        cause.members().forEach(member -> state.tombstone(member).ifPresent(state::purge));
    }
}
