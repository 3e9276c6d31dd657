package io.windlass.features.leaderboard.keyrules;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardHolders;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.features.leaderboard.staging.StagedSet;
import io.windlass.features.leaderboard.staging.StagedSets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** The commands and events of {@link StagedSets}, which name a set by the number of its season. */
public sealed interface StagingCommand extends RecordCommand<Leaderboards> {
    /** The member of an answer that names a new set. */
    String STAGED = "staged";

    Answer DISCARDED = new Unavailable(
            Unavailable.Reason.OVERLOADED, "the command was interrupted and has changed nothing: try again");

    /** The commands that discard the sets which their clients have left. */
    static List<Command<Leaderboards>> due(Leaderboards committed, Deadlines deadlines) {
        return committed.staged.sets.sample(0, StageSet.SETS_MAX).stream()
                .filter(set -> deadlines.isDue(set.untilNanos()))
                .<Command<Leaderboards>>map(set -> new DiscardSet(set.season()))
                .toList();
    }

    /** An event of these commands. */
    sealed interface StagingEvent extends RecordEvent<Leaderboards> {}

    /** Begins an empty set. */
    @Message(value = 0x0270, format = StagedSet.FORMAT)
    record StageSet(Formula formula) implements StagingCommand {
        private static final int SETS_MAX = 1_000;

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            if (state.staged.sets.count() >= SETS_MAX) {
                return Outcome.answered(
                        new Unavailable(Unavailable.Reason.OVERLOADED, "too many large unions are running: try again"));
            }
            return state.hasRoomForSeason(false)
                    ? Outcome.logged(new SetStaged(state.freed.seasonNumbers.next(), this))
                    : Outcome.refused(LeaderboardRejection.LEADERBOARDS_EXHAUSTED);
        }
    }

    @Message(value = 0x02F0, format = StagedSet.FORMAT)
    record SetStaged(long season, StageSet cause) implements StagingEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.staged.begin(state.lifecycle().beginSeason(0, 1, 0, moment), cause.formula, moment);
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return Answer.done(out -> out.number(STAGED, season));
        }
    }

    /**
     * Computes the scores of some users. Rules cannot read ranks, so the sender names them.
     *
     * @param formula that of the set; in its transaction, also with the sources that this has opened
     * @param renewed the sets of that transaction, which all stay
     */
    @Message(value = 0x0271, format = StagedSet.FORMAT)
    record FillSet(long season, Formula formula, List<String> users, List<Long> renewed)
            implements StagingCommand, AddsRows {
        private static final int USER_BYTES = 48;

        @Override
        public int bytes() {
            return StagingCommand.super.bytes()
                    + users.stream()
                            .mapToInt(user -> USER_BYTES + user.length())
                            .sum();
        }

        @Override
        public Optional<Holder> holder(Leaderboards state) {
            return Optional.of(BoardHolders.LEADERBOARD.of(formula.tenant(), formula.key()));
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return state.staged
                    .sets
                    .find(season)
                    .map(set -> new SetFilledInOrder(state.staged.copy(set, formula, users), this))
                    .map(filled -> Outcome.<Leaderboards>preferring(filled, filled.older()))
                    .orElse(Outcome.answered(DISCARDED));
        }
    }

    /** A {@link SetFilled} that keeps the order of ties. */
    @Message(value = 0x02F7, format = 6)
    record SetFilledInOrder(List<StagedSets.Copied> scores, FillSet cause) implements StagingEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            cause.renewed.forEach(season -> state.staged.renew(season, moment));
            state.staged.fill(cause.season, cause.users, scores);
        }

        /** The event of format 5. */
        public StagingEvent older() {
            return new SetFilled(scores.stream().map(StagedSets.Copied::score).toList(), cause);
        }
    }

    /** It has the score of each user, so that followers and restarts read no sources. */
    @Message(value = 0x02F1, format = StagedSet.FORMAT)
    record SetFilled(List<StagedSets.Computed> scores, FillSet cause) implements StagingEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            cause.renewed.forEach(season -> state.staged.renew(season, moment));
            long filledAt = state.staged.sets.get(cause.season).filledAt();
            state.staged.fill(
                    cause.season,
                    cause.users,
                    scores.stream()
                            .map(score -> new StagedSets.Copied(score, filledAt, 0))
                            .toList());
        }
    }

    /** Replaces the members of a key by those of a filled set. Only a batch decides it, which has checked the key. */
    @Message(value = 0x0272, format = StagedSet.FORMAT)
    record InstallSet(int tenant, String key, long season) implements StagingCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            if (!state.staged.sets.contains(season)) {
                return Outcome.answered(DISCARDED);
            }
            Optional<Leaderboard> board = state.find(BoardKeys.name(tenant, key));
            Optional<Answer> refusal = board.isEmpty() ? PutScores.refusalToOpen(state, tenant, key) : Optional.empty();
            return refusal.isPresent()
                    ? Outcome.answered(refusal.get())
                    : Outcome.logged(new SetInstalled(
                            board.map(row -> state.season(row.season()).ordinal())
                                    .orElse(1),
                            this));
        }
    }

    /** The season of a key with this ordinal has other members. */
    @Message(value = 0x02F2, format = StagedSet.FORMAT)
    record SetInstalled(int ordinal, InstallSet cause) implements StagingEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard board = state.find(BoardKeys.name(cause.tenant, cause.key))
                    .orElseGet(() -> state.openKey(cause.tenant, cause.key, moment));
            int decimals = state.staged.sets.get(cause.season).formula().decimals();
            if (decimals != state.decimals(board)) {
                new BoardOptions(decimals, 0).store(state.options, board);
            }
            state.staged.end(cause.season);
            state.past.replace(board, cause.season, moment);
            state.staged.unpublished.put(new StagedSets.Unpublished(cause.season, board.number(), Optional.empty()));
        }

        /** External systems drop the old members, and get the new ones from {@link PublishScores}. */
        @Override
        public List<Notice> notices(Leaderboards committed, Moment moment) {
            return List.of(LeaderboardDocuments.deleted(cause.tenant, cause.key, ordinal, Optional.empty()));
        }
    }

    /** Gives a set up. Sent by its request, or by the node. */
    @Message(value = 0x0273, format = StagedSet.FORMAT)
    record DiscardSet(long season) implements StagingCommand, FreesSpace {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return state.staged.sets.contains(season)
                    ? Outcome.logged(new SetDiscarded(this))
                    : Outcome.answered(Answer.done());
        }
    }

    @Message(value = 0x02F3, format = StagedSet.FORMAT)
    record SetDiscarded(DiscardSet cause) implements StagingEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.staged.end(cause.season);
            state.past.discard(cause.season, moment);
        }
    }
}
