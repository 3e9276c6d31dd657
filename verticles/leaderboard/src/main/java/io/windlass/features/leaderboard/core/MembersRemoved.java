package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;

/**
 * Members were removed from a leaderboard.
 *
 * @param count the number of members removed
 * @param season the number of the season
 * @param cause the command, which may also name users without a score
 */
@Message(value = 0x0284, format = 1)
public record MembersRemoved(@Width(4) long count, @Width(4) long season, RemoveMembers cause)
        implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        state.find(BoardKeys.name(cause.tenant(), cause.leaderboard()))
                .ifPresent(row -> cause.players().forEach(one -> state.remove(row, one)));
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return answer(count);
    }

    /** Returns a notice for every user in the command, even one who had no score. */
    @Override
    public List<Notice> notices(Leaderboards committed, Moment moment) {
        return cause.players().stream()
                .map(one ->
                        LeaderboardDocuments.notice(one, committed.freed.ordinal(season, moment), Optional.empty(), 0))
                .toList();
    }

    public static Answer answer(long count) {
        return Answer.done(out -> out.number("count", count));
    }
}
