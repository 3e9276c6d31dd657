package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** The commands that name and remove one player, with their events. */
public sealed interface PlayerCommand extends LeaderboardCommand {

    /** The command of a report that has texts. */
    static PlayerCommand report(ReportScore score, Optional<CommandId> id, Profile.Change change) {
        return id.isPresent()
                ? new ReportEventWithProfile(new ReportEvent(id.get(), score), change)
                : new ReportScoreWithProfile(score, change);
    }

    /** Logs the texts before the score. Metadata describes a score, so a worse one brings none. */
    private static Outcome<Leaderboards> withProfile(
            Leaderboards state, Outcome<Leaderboards> outcome, Player player, Profile.Change change) {
        if (!(outcome instanceof Outcome.Logged<Leaderboards> logged)) {
            return outcome;
        }
        Scored scored = (Scored) logged.events().get(logged.events().size() - 1);
        if (change.equals(Profile.Change.NONE)) {
            return Outcome.logged(scored);
        }
        Leaderboard.Rules rules = state.leaderboard(scored.leaderboard()).rules();
        if (rules.isOutside()) {
            return Outcome.answered(new Malformed(
                    FieldType.INVALID_FIELD,
                    change.name().isPresent() ? "name" : "metadata",
                    "a leaderboard with backend redis keeps no names or metadata"));
        }
        Optional<Points> before =
                Optional.of(scored.before()).filter(held -> !held.isNothing()).map(Held::points);
        boolean isWorse = rules.operator() == Operator.BEST
                && !scored.report().after(Operator.SET, false, before).equals(Optional.of(scored.after()));
        Profile.Change kept = isWorse ? new Profile.Change(change.name(), Optional.empty()) : change;
        var rest = change.metadata().isPresent() ? new Outcome.Logged<Leaderboards>(List.of(scored)) : logged;
        return rest.behind(texts(scored, player, kept));
    }

    /** The event that sets the texts of a report. */
    static LeaderboardEvent texts(Scored scored, Player player, Profile.Change change) {
        SetProfile texts = new SetProfile(scored.leaderboard(), player, change);
        return scored.report().season().isEmpty()
                ? new ProfileSet(texts)
                : new LateProfileSet(new SetLateProfile(texts, Leaderboard.seasonOf(player, scored.member())));
    }

    /** A {@link ReportScore} with texts. */
    @Message(value = 0x020E, format = 3)
    record ReportScoreWithProfile(ReportScore score, Profile.Change change) implements PlayerCommand {
        @Override
        public int bytes() {
            return score.bytes() + change.bytes();
        }

        @Override
        public Growth growth(Leaderboards state) {
            return BoardHolders.growth(state, score, change);
        }

        @Override
        public Optional<Holder> holder(Leaderboards state) {
            return score.holder(state);
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return withProfile(state, score.decide(state, moment), score.player(), change);
        }
    }

    /** A {@link ReportEvent} with texts. A retry neither compares nor changes them. */
    @Message(value = 0x020F, format = 3)
    record ReportEventWithProfile(ReportEvent event, Profile.Change change)
            implements PlayerCommand, IdempotentCommand<Leaderboards> {
        @Override
        public int bytes() {
            return event.bytes() + change.bytes();
        }

        @Override
        public Growth growth(Leaderboards state) {
            return BoardHolders.growth(state, event.score(), change);
        }

        @Override
        public Optional<Holder> holder(Leaderboards state) {
            return event.holder(state);
        }

        @Override
        public long touch(Leaderboards state) {
            return event.touch(state);
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return withProfile(state, event.decide(state, moment), event.score().player(), change);
        }

        @Override
        public Optional<Answer> mismatch(Leaderboards state, Event<Leaderboards> first, Moment moment) {
            return event.mismatch(state, first, moment);
        }
    }

    /** The part of a report that sets its texts. Only an erasure sends it alone. */
    @Message(value = 0x0210, format = 3)
    record SetProfile(long leaderboard, Player player, Profile.Change change) implements PlayerCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return state.numbered(leaderboard).isEmpty()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new ProfileSet(this));
        }
    }

    /** A player's texts were set. In a report, its {@link Scored} follows. */
    @Message(value = 0x028C, format = 3)
    record ProfileSet(SetProfile cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            apply(state, state.leaderboard(cause.leaderboard));
        }

        private void apply(Leaderboards state, Leaderboard row) {
            String name = row.isRanged()
                    ? state.profiles().of(row, row.member(cause.player)).name()
                    : "";
            state.profiles().change(row, cause.player, cause.change);
            if (!cause.change.name().orElse(name).equals(name)) {
                state.ranges.renamed(row, cause.player);
            }
        }
    }

    /** The part of a report that sets its texts in the season with this number; never sent alone. */
    @Message(value = 0x025C, format = 5)
    record SetLateProfile(SetProfile texts, long season) implements PlayerCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return state.numbered(texts.leaderboard).isEmpty()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new LateProfileSet(this));
        }
    }

    @Message(value = 0x02DC, format = 5)
    record LateProfileSet(SetLateProfile cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = state.leaderboard(cause.texts.leaderboard);
            new ProfileSet(cause.texts).apply(state, row.in(cause.season, Leaderboard.NEVER));
        }
    }

    /**
     * Removes a player's name, and the score of one season with its metadata.
     *
     * @param season the ordinal of the season; empty for the current one
     * @param isSpread see {@link ReportScore}
     */
    @Message(value = 0x0211, format = 3)
    record RemovePlayer(Player player, Optional<Long> season, boolean isSpread) implements PlayerCommand, FreesSpace {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Optional<Leaderboard> now = state.find(player.leaderboardName());
            if (now.isEmpty()) {
                return Outcome.refused(LeaderboardRejection.LEADERBOARD_NOT_FOUND);
            }
            if (now.get().rules().isSpread() != isSpread) {
                return Outcome.answered(SharedTable.STALE);
            }
            Optional<Leaderboard> then = state.inSeason(now.get(), season);
            if (then.isEmpty()) {
                return Outcome.refused(LeaderboardRejection.SEASON_NOT_FOUND);
            }
            return state.past.held(then.get(), player).isEmpty()
                    ? Outcome.refused(LeaderboardRejection.USER_NOT_RANKED)
                    : state.past.restoring(
                            then.get(),
                            player,
                            state.winners()
                                    .correcting(
                                            then.get().season(),
                                            new PlayerRemoved(
                                                    now.get().number(),
                                                    then.get().season(),
                                                    this),
                                            new LateRemovalNoted(then.get().season(), this)));
        }
    }

    /** A player was removed from the season with the number {@code season}. */
    @Message(value = 0x028D, format = 3)
    record PlayerRemoved(long leaderboard, long season, RemovePlayer cause)
            implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.remove(state.leaderboard(leaderboard).in(season, Leaderboard.NEVER), cause.player);
            state.lifecycle().amend(leaderboard, season, moment.sequence());
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return Answer.done(out -> out.text("user", cause.player.user()));
        }

        @Override
        public List<Notice> notices(Leaderboards committed, Moment moment) {
            return List.of(LeaderboardDocuments.notice(
                    cause.player, committed.freed.ordinal(season, moment), Optional.empty(), 0));
        }
    }

    /** Hides the past revocations of a user, which stay in the log until it expires. {@code user} is a hash. */
    @Message(value = 0x0246, format = 4)
    record EraseRevocations(int tenant, Id128 user) implements PlayerCommand, FreesSpace {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return state.freed.boardNumbers.isUnused()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new RevocationsErased(this));
        }
    }

    @Message(value = 0x02C6, format = 4)
    record RevocationsErased(EraseRevocations cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.profiles().erase(new Profiles.Erasure(cause.user, cause.tenant, moment.sequence()));
        }
    }

    /** A season that has ended is corrected by the {@link PlayerRemoved} that follows. */
    @Message(value = 0x02C2, format = 4)
    record LateRemovalNoted(long season, RemovePlayer cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.winners().correct(cause.player, season, moment);
        }
    }
}
