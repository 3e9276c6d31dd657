package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands that set {@link BoardOptions} and {@link BoardMarks}. Their events follow that of older settings. */
public sealed interface OptionsCommand extends LeaderboardCommand {

    /** The command that opens a leaderboard, in the oldest format that can say it. */
    static Command<Leaderboards> opening(
            BoardCommand.CreateLeaderboard creation,
            Optional<RangeCommand.OpenRanges> ranged,
            BoardOptions options,
            BoardMarks marks) {
        if (marks.areSet()) {
            return new CreateWithMarks(new CreateWithOptions(creation, ranged, options), marks);
        }
        if (!options.equals(BoardOptions.NONE)) {
            return new CreateWithOptions(creation, ranged, options);
        }
        return ranged.isPresent() ? ranged.get() : creation.inOldestFormat();
    }

    private static Outcome<Leaderboards> followedBy(Outcome<Leaderboards> outcome, LeaderboardEvent last) {
        return outcome instanceof Outcome.Logged<Leaderboards> logged
                ? new Outcome.Logged<>(
                        Stream.concat(logged.events().stream(), Stream.of(last)).toList())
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
                    new OptionsSet(new SetOptions(opening.tenant(), opening.id(), options, true)));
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
                    new OptionsSet(
                            new SetOptions(change.tenant(), change.id(), new BoardOptions(decimals, seconds), false)));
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
            cause.options.store(state.options, cause.board(state).orElseThrow());
            state.lifecycle().claim(BoardKeys.name(cause.tenant, cause.id));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            Document settings =
                    BoardAnswers.Settings.of(state, cause.board(state).orElseThrow());
            return cause.isNew ? Answer.created(settings) : Answer.done(settings);
        }
    }

    @Message(value = 0x025E, format = UserSettings.FORMAT)
    record CreateWithMarks(CreateWithOptions create, BoardMarks marks) implements OptionsCommand, AddsRows {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            OpenLeaderboard opening = create.creation.opening();
            Outcome<Leaderboards> outcome = opening(create.creation, create.ranged, create.options, BoardMarks.NONE)
                    .decide(state, moment);
            Optional<Leaderboard> existing = state.find(BoardKeys.name(opening.tenant(), opening.id()));
            boolean isRefused = outcome instanceof Outcome.Answered<Leaderboards> answered
                    && !(answered.answer() instanceof Answer.Accepted);
            if (existing.isEmpty() || opening.spread() > 0 || isRefused) {
                return followedBy(outcome, new MarksSet(new SetMarks(opening.tenant(), opening.id(), marks, true)));
            }
            BoardMarks has = state.marksOf(existing.get());
            Differences differs = new Differences()
                    .compare(
                            "members_are_users",
                            marks.membersAreUsers().or(has::membersAreUsers),
                            has.membersAreUsers())
                    .compare(
                            "readable_by_tokens",
                            marks.readableByTokens().or(has::readableByTokens),
                            has.readableByTokens());
            return differs.isEmpty()
                    ? outcome
                    : Outcome.answered(
                            Answer.rejected(LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT, differs::write));
        }
    }

    /** Changes any settings, and notes that a Redis key is one, which they would no longer show. */
    @Message(value = 0x025F, format = UserSettings.FORMAT)
    record ChangeSettings(
            BoardCommand.ChangeLeaderboard change,
            Optional<Integer> graceSeconds,
            BoardMarks marks,
            boolean setsMembers,
            boolean setsReaders)
            implements OptionsCommand, Edit<Leaderboards> {
        private static final Malformed EXPIRES = new Malformed(
                FieldType.INVALID_FIELD,
                "id",
                "a marked key cannot expire: send PERSIST first, or set the default in /v1/user-settings");

        /** The command without its marks, in the oldest format that can say it. */
        public Command<Leaderboards> unmarked() {
            return graceSeconds.isPresent() ? new ChangeGrace(change, graceSeconds.get()) : change;
        }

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
            Outcome<Leaderboards> outcome = unmarked().decide(state, moment);
            Optional<Leaderboard> row = state.find(BoardKeys.name(change.tenant(), change.id()));
            if (marks.areSet()
                    && row.isPresent()
                    && state.keys()
                            .find(BoardKeys.name(change.tenant(), change.id()))
                            .isPresent()) {
                return Outcome.answered(EXPIRES);
            }
            BoardMarks before = row.map(state::marksOf).orElse(BoardMarks.NONE);
            BoardMarks after = new BoardMarks(
                    (setsMembers ? marks : before).membersAreUsers(),
                    (setsReaders ? marks : before).readableByTokens(),
                    before.isRedisKey());
            return row.flatMap(one -> BoardOptions.marks(state.options, one))
                            .orElse(BoardMarks.NONE)
                            .equals(after)
                    ? outcome
                    : followedBy(outcome, new MarksSet(new SetMarks(change.tenant(), change.id(), after, false)));
        }
    }

    /** The last part of those two; never sent alone. */
    @Message(value = 0x0276, format = UserSettings.FORMAT)
    record SetMarks(int tenant, String id, BoardMarks marks, boolean isNew) implements OptionsCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return board(state).isPresent() ? Outcome.logged(new MarksSet(this)) : Outcome.answered(Answer.done());
        }

        Optional<Leaderboard> board(Leaderboards state) {
            return state.find(BoardKeys.name(tenant, id));
        }
    }

    @Message(value = 0x02F6, format = UserSettings.FORMAT)
    record MarksSet(SetMarks cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = cause.board(state).orElseThrow();
            state.options.put(
                    new BoardOptions.OptionsRow(row.number(), state.optionsOf(row), Optional.of(cause.marks)));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            Document settings =
                    BoardAnswers.Settings.of(state, cause.board(state).orElseThrow());
            return cause.isNew ? Answer.created(settings) : Answer.done(settings);
        }
    }
}
