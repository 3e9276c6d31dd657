package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardRemoval;
import io.windlass.features.leaderboard.core.DropEmptyKeys;
import io.windlass.features.leaderboard.core.LeaderboardCommand;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.core.ScoreEvent;
import io.windlass.features.leaderboard.keyspace.HashField;
import io.windlass.features.leaderboard.keyspace.KeyLock;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.keyspace.Keyspace;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands of Redis keys. Numbers 0x0260 to 0x026F, never reused. */
public sealed interface KeyCommand extends RecordCommand<Leaderboards>
        permits ChangeHash,
                SetExpiry,
                ReplaceMembers,
                ReleaseMembers,
                KeyCommand.ReadExpiry,
                KeyCommand.DeleteKey,
                KeyCommand.RenameHash,
                KeyCommand.LockKeys,
                KeyCommand.MarkKeys,
                KeyCommand.UnlockKeys,
                KeyCommand.PurgeFields {
    Answer OK = Answer.done(out -> out.text(RespCommand.STATUS, "OK"));

    /** An integer reply. */
    static Answer number(long value) {
        return Answer.done(out -> out.number("count", value));
    }

    /** Decides any command of leaderboards. The first score of an emptied one ends its old expiry. */
    static Outcome<Leaderboards> decide(Command<Leaderboards> command, Leaderboards state, Moment moment) {
        Outcome<Leaderboards> outcome = DropEmptyKeys.reopening(command, state, moment);
        if (command instanceof PutScores put
                && outcome instanceof Outcome.Answered<Leaderboards> answered
                && Widening.isMisfit(answered.answer())) {
            return Widening.decide(put, state, moment).orElse(outcome);
        }
        if (state.keys().isEmpty()
                || !(outcome instanceof Outcome.Logged<Leaderboards> logged)
                || logged.answer().isPresent()
                || !(logged.events().get(logged.events().size() - 1) instanceof ScoreEvent score)) {
            return outcome;
        }
        return score.entered(state)
                .flatMap(state.keys()::find)
                .filter(row -> !row.isHash() && !row.hasExpired(moment))
                .filter(row ->
                        state.find(row.name()).filter(state.drafts()::isEmpty).isPresent())
                .map(row -> logged.preferablyWith(
                        new KeyEvent.RedisExpirySet(KeyRow.NEVER, SetExpiry.never(row.tenant(), row.id()))))
                .orElse(logged);
    }

    /** Decides a command on a draft that has had {@code events} from {@code first} on, and adds its own to both. */
    static Answer apply(
            Command<Leaderboards> command, Leaderboards draft, Moment first, List<Event<Leaderboards>> events) {
        Outcome<Leaderboards> outcome = decide(command, draft, first.after(events.size()));
        if (!(outcome instanceof Outcome.Logged<Leaderboards> logged)) {
            return ((Outcome.Answered<Leaderboards>) outcome).answer();
        }
        Answer answer = OK;
        for (Event<Leaderboards> event : logged.events()) {
            Moment moment = first.after(events.size());
            event.evolve(draft, moment);
            answer = event.answer(draft, moment);
            events.add(event);
        }
        return logged.answer().orElse(answer);
    }

    /** Lets the {@code outcome} of a hash take a name, and deletes an emptied or expired sorted set that has it. */
    static Outcome<Leaderboards> asHash(Leaderboards state, Id128 name, Moment moment, Outcome<Leaderboards> outcome) {
        Optional<Leaderboard> board = state.keys().hash(name, moment).isPresent() ? Optional.empty() : state.find(name);
        if (board.isEmpty()) {
            return outcome;
        }
        Members members = Members.of(state, name, moment);
        if (!members.isRankedHere()
                || (members.leaderboard().isPresent() && !state.drafts().isEmpty(board.get()))) {
            return Outcome.refused(KeyRejection.WRONG_TYPE);
        }
        if (!(outcome instanceof Outcome.Logged<Leaderboards> logged)) {
            return outcome;
        }
        return members.isOwned()
                ? Outcome.refused(LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT)
                : logged.behind(LeaderboardCommand.deletion(board.get(), state.idOf(board.get())));
    }

    /** The due commands of leaderboards, and those that end expired keys and locks, and free fields. */
    static List<Command<Leaderboards>> due(Leaderboards state, Deadlines deadlines, int tombstonesKept) {
        List<Command<Leaderboards>> due = new ArrayList<>(state.lifecycle().due(deadlines, tombstonesKept));
        due.addAll(StagingCommand.due(state, deadlines));
        due.addAll(PublishScores.due(state));
        Keyspace committed = state.keys();
        for (KeyRow row : committed.expired(deadlines, DeleteKey.DUE_MAX)) {
            due.add(new DeleteKey(row.tenant(), row.id(), true));
        }
        for (KeyLock lock : committed.overdue(deadlines)) {
            if (lock.work().isEmpty()) {
                due.add(new UnlockKeys(lock.tenant(), lock.id(), lock.round()));
            }
        }
        int left = PurgeFields.DUE_FIELDS_MAX;
        for (Keyspace.DeletedHash hash : committed.deleted(DeleteKey.DUE_MAX)) {
            for (long from = 0; left > 0; ) {
                List<HashField> fields = committed.fields(hash.hash(), from, PurgeFields.FIELDS_MAX);
                if (fields.isEmpty()) {
                    break;
                }
                due.add(new PurgeFields(
                        hash.hash(), fields.stream().map(one -> one.id().name()).toList()));
                from = fields.get(fields.size() - 1).order() + 1;
                left -= fields.size();
            }
        }
        return due;
    }

    /**
     * Answers the time that a key has left, and logs nothing. It is a command because a question
     * knows only the time of the newest event.
     *
     * @param unitMillis the unit of the answer
     */
    @Message(value = 0x0262, format = 3)
    record ReadExpiry(int tenant, String key, int unitMillis) implements KeyCommand, FreesSpace {
        public static final long LASTING = -1;
        public static final long MISSING = -2;

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Id128 name = BoardKeys.name(tenant, key);
            Optional<KeyRow> row = state.keys().find(name);
            long end = row.map(KeyRow::expiresAtMillis).orElse(KeyRow.NEVER);
            long now = KeyRow.millis(moment);
            if (end <= now || (row.isEmpty() && state.find(name).isEmpty())) {
                return Outcome.answered(number(MISSING));
            }
            return Outcome.answered(number(end == KeyRow.NEVER ? LASTING : (end - now + unitMillis / 2) / unitMillis));
        }
    }

    /**
     * Deletes a hash, or a leaderboard that expires.
     *
     * @param isExpiry whether the key stays unless it has expired
     */
    @Message(value = 0x0263, format = 3)
    record DeleteKey(int tenant, String key, boolean isExpiry) implements KeyCommand, BoardRemoval, FreesSpace {
        private static final int DUE_MAX = 1_000;

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Id128 name = BoardKeys.name(tenant, key);
            Optional<KeyRow> row = state.keys().find(name).filter(one -> !isExpiry || one.hasExpired(moment));
            if (row.isEmpty()) {
                return Outcome.answered(number(0));
            }
            Optional<Leaderboard> board = row.get().isHash() ? Optional.empty() : state.find(name);
            return Outcome.logged(
                    board.map(one -> LeaderboardCommand.deletion(one, key)).orElse(new KeyEvent.KeyDeleted(this)));
        }
    }

    /**
     * Gives a hash another name in its partition.
     *
     * @param isNewOnly whether a hash with that name prevents it
     */
    @Message(value = 0x0264, format = 3)
    record RenameHash(int tenant, String key, String newKey, boolean isNewOnly) implements KeyCommand {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            if (state.keys().hash(BoardKeys.name(tenant, key), moment).isEmpty()) {
                return Outcome.refused(KeyRejection.NO_SUCH_KEY);
            }
            return isNewOnly
                            && state.keys()
                                    .hash(BoardKeys.name(tenant, newKey), moment)
                                    .isPresent()
                    ? Outcome.answered(number(0))
                    : asHash(
                            state,
                            BoardKeys.name(tenant, newKey),
                            moment,
                            Outcome.logged(new KeyEvent.HashRenamed(this)));
        }
    }

    /** Frees fields of a deleted hash. Sent by the node, perhaps more than once. */
    @Message(value = 0x0265, format = 3)
    record PurgeFields(long hash, List<String> fields) implements KeyCommand, FreesSpace {
        private static final int FIELDS_MAX = 200;
        private static final int DUE_FIELDS_MAX = 4_000;

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return fields.stream().anyMatch(one -> state.keys().field(hash, one).isPresent())
                    ? Outcome.logged(new KeyEvent.FieldsPurged(this))
                    : Outcome.answered(OK);
        }
    }

    /** Takes a {@link KeyLock}, and answers its id, a new one for 0. Like any write, it waits for an earlier lock. */
    @Message(value = 0x0269, format = LockKeys.FORMAT)
    record LockKeys(int tenant, long id, Optional<RespBatch> work) implements KeyCommand, FreesSpace {
        public static final int FORMAT = 5;
        public static final String ID = "id";

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return Outcome.logged(new KeyEvent.KeysLocked(this));
        }
    }

    /** Notes a step in a {@link KeyLock}, or with step 0 begins a later round. It answers the newest step. */
    @Message(value = 0x026B, format = LockKeys.FORMAT)
    record MarkKeys(int tenant, long id, int round, int step) implements KeyCommand, FreesSpace {
        public static final String STEP = "step";
        public static final Answer INTERRUPTED = new Malformed(
                FieldType.INVALID_FIELD,
                "",
                "the transaction between partitions was interrupted, and may still be completed: read the keys");

        @Override
        public boolean isContinuation() {
            return true;
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Optional<KeyLock> lock = state.keys().lock(tenant, id);
            if (lock.isEmpty()) {
                return Outcome.refused(KeyRejection.NO_SUCH_KEY);
            }
            boolean isInTurn =
                    step == 0 ? round > lock.get().round() : round == lock.get().round();
            return isInTurn
                    ? Outcome.logged(
                            new KeyEvent.KeysMarked(Math.max(step, lock.get().step()), this))
                    : Outcome.answered(INTERRUPTED);
        }
    }

    /** Ends a {@link KeyLock}. Sent by its transaction, or by the node when it has expired. */
    @Message(value = 0x026A, format = LockKeys.FORMAT)
    record UnlockKeys(int tenant, long id, int round) implements KeyCommand, FreesSpace {
        @Override
        public boolean isContinuation() {
            return true;
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return state.keys()
                            .lock(tenant, id)
                            .filter(lock -> lock.round() <= round)
                            .isPresent()
                    ? Outcome.logged(new KeyEvent.KeysUnlocked(this))
                    : Outcome.answered(OK);
        }
    }
}
