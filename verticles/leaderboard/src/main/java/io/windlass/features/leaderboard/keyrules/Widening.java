package io.windlass.features.leaderboard.keyrules;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a key of the Redis port the decimals that a write needs. It copies the members to a staged set with other
 * units, installs that, and decides the write again, all in one step. Used for one decision.
 */
public final class Widening {
    private static final int MEMBERS_MAX = 100_000;
    private static final int USERS_PER_EVENT = 1_000;

    private final Leaderboards draft;
    private final Moment first;
    private final List<Event<Leaderboards>> events = new ArrayList<>();

    private Widening(Leaderboards state, Moment first) {
        this.draft = state.drafts().begin();
        this.first = first;
    }

    /** Whether an answer refuses a score that Redis would take. */
    public static boolean isMisfit(Answer answer) {
        return answer instanceof Malformed bad
                ? bad.field().equals("score")
                : answer instanceof Rejected no && no.rejection() == LeaderboardRejection.SCORE_OUT_OF_RANGE;
    }

    /** The outcome of a write that does not fit its key; empty if other decimals would not help. */
    static Optional<Outcome<Leaderboards>> decide(PutScores put, Leaderboards state, Moment moment) {
        Widening widening = new Widening(state, moment);
        Members members = Members.of(widening.draft, put.name(), moment);
        int decimals = Math.max(put.decimals(), members.size() == 0 ? 0 : members.decimals());
        return members.isOwned() || decimals == members.decimals()
                ? Optional.empty()
                : Optional.of(widening.decide(put, members, decimals));
    }

    private Outcome<Leaderboards> decide(PutScores put, Members members, int decimals) {
        if (members.size() > MEMBERS_MAX) {
            return Outcome.answered(
                    Units.refusal("a key of more than " + MEMBERS_MAX + " members gains decimals only by"
                            + " ZUNIONSTORE key 1 key WEIGHTS 1." + "0".repeat(decimals - members.decimals())));
        }
        if (draft.keys().hasLeaderboardExpired(put.name(), first)) {
            submit(new KeyCommand.DeleteKey(put.tenant(), put.leaderboard(), true));
        }
        Answer answer = copy(put, members, decimals);
        int copied = events.size();
        if (answer instanceof Answer.Accepted) {
            answer = submit(put);
        }
        return events.size() == copied
                ? Outcome.answered(answer)
                : new Outcome.Logged<>(events, List.of(), Optional.of(answer));
    }

    private Answer copy(PutScores put, Members members, int decimals) {
        var source = new Formula.Operand(
                put.name(),
                members.leaderboard().map(Leaderboard::season).orElse(0L),
                BigDecimal.valueOf(1, members.decimals()).toString());
        Formula formula = new Formula(
                put.tenant(),
                put.leaderboard(),
                false,
                decimals,
                Formula.Operation.MOVE,
                Formula.Aggregate.SUM,
                List.of(source));
        // The list of revocations would show their scores in the new units.
        if (members.leaderboard().filter(row -> row.revokedAt() != 0).isPresent()) {
            return Units.refusal("a key with revocations keeps its decimals");
        }
        if (Units.of(members.magnitude(), decimals).isEmpty()) {
            return Units.refusal(Units.misfit(members.magnitude(), decimals));
        }
        Answer staged = submit(new StagingCommand.StageSet(formula));
        if (!(staged instanceof Answer.Accepted)) {
            return staged;
        }
        long set = AnswerNumbers.of(staged, StagingCommand.STAGED);
        List<String> users = members.read(0, members.size()).stream()
                .map(LeaderboardView.Entry::user)
                .toList();
        for (int from = 0; from < users.size(); from += USERS_PER_EVENT) {
            submit(new StagingCommand.FillSet(
                    set,
                    formula,
                    List.copyOf(users.subList(from, Math.min(users.size(), from + USERS_PER_EVENT))),
                    List.of(set)));
        }
        return draft.staged.sets.get(set).problem().isPresent()
                ? Units.refusal("a key whose members have names, metadata or subscores keeps its decimals")
                : submit(new StagingCommand.InstallSet(put.tenant(), put.leaderboard(), set));
    }

    private Answer submit(Command<Leaderboards> command) {
        return KeyCommand.apply(command, draft, first, events);
    }
}
