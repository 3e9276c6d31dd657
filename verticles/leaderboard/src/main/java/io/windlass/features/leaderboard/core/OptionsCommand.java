package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands that set {@link BoardOptions}. Their event follows that of the older settings. */
public sealed interface OptionsCommand extends LeaderboardCommand {

    /** The command that opens a leaderboard, in the oldest format that can say it. */
    static Command<Leaderboards> opening(
            BoardCommand.CreateLeaderboard creation, Optional<RangeCommand.OpenRanges> ranged, BoardOptions options) {
        if (!options.equals(BoardOptions.NONE)) {
            return new CreateWithOptions(creation, ranged, options);
        }
        return ranged.isPresent() ? ranged.get() : creation.inOldestFormat();
    }

    private static Outcome<Leaderboards> followedBy(Outcome<Leaderboards> outcome, SetOptions options) {
        return outcome instanceof Outcome.Logged<Leaderboards> logged
                ? new Outcome.Logged<>(Stream.concat(logged.events().stream(), Stream.of(new OptionsSet(options)))
                        .toList())
                : outcome;
    }

    @Message(value = 0x0259, format = BoardOptions.FORMAT)
    record CreateWithOptions(
            BoardCommand.CreateLeaderboard creation, Optional<RangeCommand.OpenRanges> ranged, BoardOptions options)
            implements OptionsCommand, AddsRows {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            OpenLeaderboard opening = creation.opening();
            Outcome<Leaderboards> outcome = followedBy(
                    ranged.isPresent()
                            ? ranged.get().decide(state, moment, options)
                            : creation.decide(state, moment, options),
                    new SetOptions(opening.tenant(), opening.id(), options, true));
            // A single leaderboard that has overtaken this spread one counts in other units.
            Optional<Leaderboard> overtaker = state.find(BoardKeys.name(opening.tenant(), opening.id()));
            return overtaker.isPresent()
                            && options.decimals() > 0
                            && outcome instanceof Outcome.Logged<Leaderboards> logged
                    ? logged.behind(LeaderboardCommand.deletion(overtaker.get(), opening.id()))
                    : outcome;
        }
    }

    /** Changes the grace of the seasons that have yet to end, together with other settings. */
    @Message(value = 0x025A, format = BoardOptions.FORMAT)
    record ChangeGrace(BoardCommand.ChangeLeaderboard change, int seconds)
            implements OptionsCommand, Edit<Leaderboards> {
        @Override
        public Optional<Document> edited(Leaderboards state) {
            return change.edited(state);
        }

        @Override
        public Optional<Holder> holder(Leaderboards state) {
            return change.holder(state);
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            int decimals = state.find(BoardKeys.name(change.tenant(), change.id()))
                    .map(state::decimals)
                    .orElse(0);
            return followedBy(
                    change.decide(state, moment),
                    new SetOptions(change.tenant(), change.id(), new BoardOptions(decimals, seconds), false));
        }
    }

    /** The last part of the other commands; never sent alone. */
    @Message(value = 0x025B, format = BoardOptions.FORMAT)
    record SetOptions(int tenant, String id, BoardOptions options, boolean isNew) implements OptionsCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return board(state).isPresent() ? Outcome.logged(new OptionsSet(this)) : Outcome.answered(Answer.done());
        }

        Optional<Leaderboard> board(Leaderboards state) {
            return state.find(BoardKeys.name(tenant, id));
        }
    }

    @Message(value = 0x02DB, format = BoardOptions.FORMAT)
    record OptionsSet(SetOptions cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.options.put(
                    new BoardOptions.OptionsRow(cause.board(state).orElseThrow().number(), cause.options));
            state.lifecycle().claim(BoardKeys.name(cause.tenant, cause.id));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            Document settings =
                    BoardAnswers.Settings.of(state, cause.board(state).orElseThrow());
            return cause.isNew ? Answer.created(settings) : Answer.done(settings);
        }
    }
}
