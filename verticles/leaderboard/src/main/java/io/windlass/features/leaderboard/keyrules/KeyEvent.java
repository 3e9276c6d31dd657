package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.LeaderboardEvent;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyspace.KeyLock;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.revocation.RevokeScores;
import io.windlass.features.leaderboard.revocation.ScoresRevoked;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The events of Redis keys. Numbers 0x02E0 to 0x02EF, never reused. */
public sealed interface KeyEvent extends RecordEvent<Leaderboards> {
    /** The types of the events of leaderboards, and of these. */
    static List<MessageType<Event<Leaderboards>>> allTypes() {
        return MessageTypes.of(
                LeaderboardEvent.class,
                ScoresRevoked.class,
                RevokeScores.LateRevocationNoted.class,
                KeyEvent.class,
                StagingCommand.StagingEvent.class,
                PublishScores.ScoresPublished.class);
    }

    @Override
    default Answer answer(Leaderboards state, Moment moment) {
        return KeyCommand.number(1);
    }

    /**
     * Fields of a hash were set or removed.
     *
     * @param result the number of new or removed fields, or the new value of an increment
     */
    @Message(value = 0x02E0, format = 3)
    record HashChanged(long result, ChangeHash cause) implements KeyEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            cause.apply(state.keys(), result, moment);
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return cause.mode() == ChangeHash.Mode.HMSET ? KeyCommand.OK : KeyCommand.number(result);
        }
    }

    /** A key got another expiry, or none. */
    @Message(value = 0x02E1, format = 3)
    record RedisExpirySet(long expiresAtMillis, SetExpiry cause) implements KeyEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Id128 name = BoardKeys.name(cause.tenant(), cause.key());
            KeyRow row = state.keys()
                    .hash(name, moment)
                    .orElse(new KeyRow(name, cause.tenant(), cause.key(), KeyRow.Contents.NONE, 0, 0, 0));
            state.keys().put(row.changed(row.contents(), expiresAtMillis, moment));
        }
    }

    /** A hash was deleted. */
    @Message(value = 0x02E2, format = 3)
    record KeyDeleted(KeyCommand.DeleteKey cause) implements KeyEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.keys().find(BoardKeys.name(cause.tenant(), cause.key())).ifPresent(state.keys()::delete);
        }
    }

    /** A hash got another name. */
    @Message(value = 0x02E3, format = 3)
    record HashRenamed(KeyCommand.RenameHash cause) implements KeyEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            KeyRow row = state.keys()
                    .find(BoardKeys.name(cause.tenant(), cause.key()))
                    .orElseThrow();
            Id128 name = BoardKeys.name(cause.tenant(), cause.newKey());
            state.keys().rename(row, name, cause.newKey(), moment);
        }
    }

    /** Fields of a deleted hash were freed. */
    @Message(value = 0x02E4, format = 3)
    record FieldsPurged(KeyCommand.PurgeFields cause) implements KeyEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.keys().purge(cause.hash(), cause.fields());
        }
    }

    /** A transaction between partitions has begun. */
    @Message(value = 0x02E9, format = KeyCommand.LockKeys.FORMAT)
    record KeysLocked(KeyCommand.LockKeys cause) implements KeyEvent {
        private static final long LEASE_NANOS = 10_000_000_000L;

        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.keys()
                    .locks
                    .put(new KeyLock(cause.tenant(), id(moment), 0, 0, moment.timeNanos() + LEASE_NANOS, cause.work()));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return Answer.done(out -> out.number(KeyCommand.LockKeys.ID, id(moment)));
        }

        private long id(Moment moment) {
            return cause.id() == 0 ? (moment.sequence() << Short.SIZE) + moment.partition() : cause.id();
        }
    }

    /** A transaction between partitions has written here, or was taken over. */
    @Message(value = 0x02EB, format = KeyCommand.LockKeys.FORMAT)
    record KeysMarked(int step, KeyCommand.MarkKeys cause) implements KeyEvent {
        /** Later rounds last longer, so that leaders do not take a slow step from each other for ever. */
        private static final int LEASES_MAX = 6;

        @Override
        public void evolve(Leaderboards state, Moment moment) {
            KeyLock lock = state.keys().locks.find(cause.tenant()).orElseThrow();
            long until = moment.timeNanos() + KeysLocked.LEASE_NANOS * Math.min(cause.round() + 1, LEASES_MAX);
            state.keys().locks.put(new KeyLock(lock.tenant(), lock.id(), cause.round(), step, until, lock.work()));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return Answer.done(out -> out.number(KeyCommand.MarkKeys.STEP, step));
        }
    }

    /** A transaction between partitions has ended. */
    @Message(value = 0x02EA, format = KeyCommand.LockKeys.FORMAT)
    record KeysUnlocked(KeyCommand.UnlockKeys cause) implements KeyEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.keys().locks.remove(cause.tenant());
        }
    }
}
