package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands and events of {@link Winners}. Only the node sends them, perhaps more than once. */
sealed interface WinnersCommand extends LeaderboardCommand {
    /** The number of rows never grows, and the scores of a deleted leaderboard wait for these. */
    @Override
    default boolean isFreeing() {
        return true;
    }

    /** A split waits for the tallies. */
    @Override
    default boolean isContinuation() {
        return true;
    }

    private static Outcome<Leaderboards> loggedIf(boolean isNew, WinnersEvent event) {
        return isNew ? Outcome.logged(event) : Outcome.answered(Answer.done());
    }

    /** Brings the members of the earlier hops to a partition; back at the first, they are all. */
    @Message(value = 0x0213, format = 3)
    record PassTally(Winners.TallyId id, int hop, Podium podium) implements WinnersCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Optional<Winners.Tally> tally = state.winners().tallies.find(id);
            if (tally.isEmpty() && isEarly(state)) {
                return Outcome.refused(LeaderboardRejection.SEASON_NOT_FOUND);
            }
            return loggedIf(
                    tally.filter(one -> one.hop() == Winners.WAITING || completes(one))
                            .isPresent(),
                    new TallyPassed(this));
        }

        boolean isEarly(Leaderboards state) {
            return id.opening() != 0
                    && (state.lifecycle().awaits(id.opening(), id.season() + 1)
                            || state.lifecycle()
                                    .spread(id.opening())
                                    .flatMap(row -> state.inSeason(row, id.season()))
                                    .filter(row -> state.past.isInGrace(row.season()))
                                    .isPresent());
        }

        boolean completes(Winners.Tally tally) {
            return id.opening() == 0 || (hop > 0 && (tally.hop() == 0 || tally.hop() == Winners.AWAY));
        }
    }

    /** Ends the turn of a partition. The first one keeps its tally until that returns. */
    @Message(value = 0x0214, format = 3)
    record ReleaseTally(Winners.TallyId id, int hop) implements WinnersCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return loggedIf(
                    state.winners()
                            .tallies
                            .find(id)
                            .filter(one -> one.hop() == hop)
                            .isPresent(),
                    new TallyReleased(this));
        }
    }

    /** Records the result of an announcement. */
    @Message(value = 0x0215, format = 3)
    record NoteWebhook(long season, int attempt, boolean isDone) implements WinnersCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return loggedIf(state.winners().outbox.awaits(season, attempt), new SeasonWebhookNoted(this));
        }
    }

    /** An event of these commands. */
    sealed interface WinnersEvent extends LeaderboardEvent, RecordEvent<Leaderboards> {}

    @Message(value = 0x028F, format = 3)
    record TallyPassed(PassTally cause) implements WinnersEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Winners winners = state.winners();
            Winners.Tally old = winners.tallies.find(cause.id).orElseThrow();
            if (cause.completes(old)) {
                winners.tallies.remove(cause.id);
                winners.outbox.put(new Winners.Unsent(
                        old.season(),
                        old.leaderboard(),
                        cause.podium,
                        Retry.now(moment.timeNanos()),
                        Optional.empty()));
            } else {
                winners.tallies.put(
                        new Winners.Tally(cause.id, old.leaderboard(), old.season(), cause.hop, cause.podium));
            }
        }
    }

    @Message(value = 0x0290, format = 3)
    record TallyReleased(ReleaseTally cause) implements WinnersEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Records<Winners.TallyId, Winners.Tally> tallies = state.winners().tallies;
            Winners.Tally old = tallies.find(cause.id).orElseThrow();
            if (cause.hop == 0) {
                tallies.put(new Winners.Tally(cause.id, old.leaderboard(), old.season(), Winners.AWAY, old.before()));
            } else {
                tallies.remove(cause.id);
            }
        }
    }

    @Message(value = 0x0291, format = 3)
    record SeasonWebhookNoted(NoteWebhook cause) implements WinnersEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.winners().outbox.attempted(cause.season, cause.isDone, moment.timeNanos());
        }
    }

    /** Makes the ranks of the season with this number final, and begins its tally. */
    @Message(value = 0x025D, format = 5)
    record EndGrace(long season) implements WinnersCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return loggedIf(
                    state.past.isInGrace(season) && !state.past.takesLateScores(season, moment), new GraceEnded(this));
        }
    }

    @Message(value = 0x02DD, format = 5)
    record GraceEnded(EndGrace cause) implements WinnersEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row =
                    state.leaderboard(state.past.graces.get(cause.season).leaderboard());
            state.past.graces.remove(cause.season);
            if (!row.isDeleted()) {
                state.lifecycle().amend(row.number(), cause.season, moment.sequence());
                state.winners().begin(row.in(cause.season, Leaderboard.NEVER));
            }
        }
    }
}
