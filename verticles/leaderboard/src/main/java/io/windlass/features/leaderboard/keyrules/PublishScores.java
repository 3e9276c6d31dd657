package io.windlass.features.leaderboard.keyrules;

import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.staging.StagedSet;
import io.windlass.features.leaderboard.staging.StagedSets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tells external systems the next scores of an installed set, which they must not see before. Sent by the node, perhaps
 * more than once. A member that moves meanwhile has the notice of that write.
 *
 * @param last the key of the last user; empty at the end of the set
 */
@Message(value = 0x0274, format = StagedSet.FORMAT)
public record PublishScores(StagedSets.Unpublished from, List<String> users, Optional<RankKey> last)
        implements RecordCommand<Leaderboards>, FreesSpace {
    private static final int PER_COMMAND = 1_000;
    private static final int PER_POLL = 16_000;
    private static final int SETS_PER_POLL = 500;

    /** Reads committed rows only. */
    static List<Command<Leaderboards>> due(Leaderboards state) {
        List<Command<Leaderboards>> due = new ArrayList<>();
        int room = PER_POLL;
        for (StagedSets.Unpublished set : state.staged.unpublished.sample(0, SETS_PER_POLL)) {
            for (var from = Optional.of(set); from.isPresent() && room > 0; ) {
                PublishScores step = next(state, from.get());
                due.add(step);
                room -= step.users.size();
                from = step.rest();
            }
        }
        return due;
    }

    private static PublishScores next(Leaderboards state, StagedSets.Unpublished from) {
        List<Score> rows =
                board(state, from).isEmpty() ? List.of() : state.view().after(from.season(), from.after(), PER_COMMAND);
        return new PublishScores(
                from,
                rows.stream().map(state::userOf).toList(),
                rows.stream().skip(PER_COMMAND - 1L).findFirst().map(RankKey::of));
    }

    /** The leaderboard in the season of a set, unless that is deleted or replaced. */
    private static Optional<Leaderboard> board(Leaderboards state, StagedSets.Unpublished set) {
        return state.numbered(set.leaderboard())
                .filter(row -> !row.isDeleted() && state.lifecycle().hasSeason(row, set.season()))
                .map(row -> row.in(set.season(), Leaderboard.NEVER));
    }

    private Optional<StagedSets.Unpublished> rest() {
        return last.map(any -> new StagedSets.Unpublished(from.season(), from.leaderboard(), last));
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        if (!state.staged.unpublished.find(from.season()).equals(Optional.of(from))) {
            return Outcome.answered(Answer.done());
        }
        List<Optional<Points>> scores = new ArrayList<>();
        board(state, from).ifPresent(row -> {
            String id = state.idOf(row);
            users.forEach(user -> scores.add(
                    state.score(row, Player.of(row.tenant(), id, user)).map(Score::points)));
        });
        return Outcome.logged(new ScoresPublished(scores, this));
    }

    /** It has a score for each user, or none at all if the set is gone. */
    @Message(value = 0x02F4, format = StagedSet.FORMAT)
    record ScoresPublished(List<Optional<Points>> scores, PublishScores cause) implements RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            cause.rest()
                    .ifPresentOrElse(
                            state.staged.unpublished::put, () -> state.staged.unpublished.remove(cause.from.season()));
        }

        @Override
        public List<Notice> notices(Leaderboards committed, Moment moment) {
            if (scores.isEmpty()) {
                return List.of();
            }
            FreedRows.BoardName board = committed.freed.board(cause.from.leaderboard(), moment);
            int ordinal = committed.freed.ordinal(cause.from.season(), moment);
            return IntStream.range(0, scores.size())
                    .mapToObj(i -> LeaderboardDocuments.notice(
                            Player.of(board.tenant(), board.id(), cause.users.get(i)),
                            ordinal,
                            scores.get(i),
                            board.decimals()))
                    .toList();
        }
    }
}
