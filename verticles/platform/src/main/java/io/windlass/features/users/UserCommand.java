package io.windlass.features.users;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.UserTable;
import io.windlass.kernel.record.UserTable.User;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands of users' records, from 0x0D01, and their events, from 0x0D81. */
sealed interface UserCommand extends RecordCommand<Users> {
    int RATES_MAX = 10_000;

    /** No command takes this long to reach the log. */
    long LATE_MILLIS = 60_000;

    /** The reason to refuse a command. */
    enum UserRejection implements Rejection {
        TOO_MANY_RATES;

        @Override
        public Terms terms() {
            return new Terms(2_921, 422, Retry.NEVER, "10,000 users have a rate of their own: reset one first");
        }
    }

    /** A record as clients see it. */
    record UserAccess(
            @Property(value = "The time before which the user's tokens have ended.", example = "2027-01-01T09:00:00Z")
            Optional<Long> signedOutAtNanos,

            @Property(value = "The user's requests a second; 0 for http.rate.", example = "20")
            int rate)
            implements RecordDocument {
        static Answer of(User user) {
            return Answer.done(new UserAccess(
                    Optional.of(user.validSinceMillis() * Users.NANOS_PER_MILLI).filter(nanos -> nanos > 0),
                    user.rate()));
        }
    }

    /** Ends all tokens of a user. A full node takes it, because a deletion needs it. */
    @Message(value = 0x0D01, format = UserRoutes.FORMAT)
    record SignOut(Users.UserKey user) implements UserCommand, FreesSpace {
        @Override
        public Outcome<Users> decide(Users state, Moment moment) {
            return Outcome.logged(new UserSignedOut(this));
        }
    }

    @Message(value = 0x0D81, format = UserRoutes.FORMAT)
    record UserSignedOut(SignOut cause) implements RecordEvent<Users> {
        @Override
        public void evolve(Users state, Moment moment) {
            state.signOut(cause.user, moment.timeNanos() / Users.NANOS_PER_MILLI);
        }
    }

    /** Ends the tokens up to {@code issuedAtMillis}, the latest date that a clock of the node or the provider gave. */
    @Message(value = 0x0D0D, format = 5)
    record SignOutAhead(Users.UserKey user, long issuedAtMillis) implements UserCommand, FreesSpace {
        @Override
        public Outcome<Users> decide(Users state, Moment moment) {
            UserSignedOutAhead ahead = new UserSignedOutAhead(this);
            return moment.timeNanos() / Users.NANOS_PER_MILLI - issuedAtMillis > LATE_MILLIS
                    ? Outcome.preferring(new UserSignedOutBehind(this), ahead)
                    : Outcome.preferring(ahead, new UserSignedOut(new SignOut(user)));
        }
    }

    @Message(value = 0x0D8D, format = 5)
    record UserSignedOutAhead(SignOutAhead cause) implements RecordEvent<Users> {
        @Override
        public void evolve(Users state, Moment moment) {
            state.signOut(cause.user, Math.max(cause.issuedAtMillis, moment.timeNanos() / Users.NANOS_PER_MILLI));
        }
    }

    /** The log is ahead, and its time would refuse the user's next JWTs. */
    @Message(value = 0x0D90, format = 6)
    record UserSignedOutBehind(SignOutAhead cause) implements RecordEvent<Users> {
        @Override
        public void evolve(Users state, Moment moment) {
            state.signOut(cause.user, cause.issuedAtMillis);
        }
    }

    @Message(value = 0x0D05, format = UserRoutes.FORMAT)
    record SetUserRate(Users.UserKey user, int rate) implements UserCommand {
        /** A rate slows down a user who fills the node, and the number of rates is bounded. */
        @Override
        public Growth growth(Users state) {
            return Growth.NONE;
        }

        @Override
        public boolean isFreeing() {
            return rate == 0;
        }

        @Override
        public Outcome<Users> decide(Users state, Moment moment) {
            return rate > 0 && state.get(user).rate() == 0 && state.counts().rates() >= RATES_MAX
                    ? Outcome.refused(UserRejection.TOO_MANY_RATES)
                    : Outcome.logged(new UserRateSet(this));
        }
    }

    @Message(value = 0x0D85, format = UserRoutes.FORMAT)
    record UserRateSet(SetUserRate cause) implements RecordEvent<Users> {
        @Override
        public void evolve(Users state, Moment moment) {
            state.put(cause.user, state.get(cause.user).validSinceMillis(), cause.rate);
        }
    }

    /** Frees an unchanged record. Its sign-out then holds for the whole tenant, so no ended token comes back. */
    @Message(value = 0x0D09, format = UserRoutes.FORMAT)
    record MergeSignOut(User row) implements UserCommand, FreesSpace {
        Users.UserKey user() {
            return new Users.UserKey(row.tenant(), row.key());
        }

        @Override
        public Outcome<Users> decide(Users state, Moment moment) {
            return state.get(user()).equals(row)
                    ? Outcome.logged(new SignOutMerged(this))
                    : Outcome.answered(Answer.done());
        }
    }

    @Message(value = 0x0D89, format = UserRoutes.FORMAT)
    record SignOutMerged(MergeSignOut cause) implements RecordEvent<Users> {
        @Override
        public void evolve(Users state, Moment moment) {
            Users.UserKey all = Users.UserKey.of(cause.row.tenant(), UserTable.EVERYONE);
            state.put(all, Math.max(state.get(all).validSinceMillis(), cause.row.validSinceMillis()), 0);
            state.put(cause.user(), 0, 0);
        }
    }
}
