package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.UserMetadata;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates or replaces a user's profile. */
@Message(value = 0x0401, format = 2)
record PutUser(UserProfile user) implements FriendsCommand, Edit<Friends>, AddsRows {

    @Override
    public Growth growth(Friends decided) {
        return decided.user(user.id()).isPresent() ? Growth.CHANGE : Growth.NEW_ITEM;
    }

    @Override
    public Optional<Document> edited(Friends state) {
        return state.user(user.id()).map(Document.class::cast);
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        return state.user(user.id()).filter(user::equals).isPresent()
                        && state.ownMembers(user.id()).isEmpty()
                ? Outcome.answered(Answer.done(user))
                : Outcome.logged(new UserPut(this, state.user(user.id()).isEmpty()));
    }

    /** The command of a request to replace a profile. */
    static Command<Friends> of(UserProfile user, Request request) {
        PutUser put = new PutUser(user);
        return UserSettings.ofToken(request).isPresent() && request.writes(UserSettings.FORMAT)
                ? new PutOwnProfile(put, UserSettings.of(request).protectedMetadata())
                : put;
    }

    /** A user replaces the own profile, except for the metadata of keys. */
    @Message(value = 0x0425, format = UserSettings.FORMAT)
    record PutOwnProfile(PutUser put, List<String> protectedNames) implements FriendsCommand, Edit<Friends>, AddsRows {
        @Override
        public Growth growth(Friends decided) {
            return put.growth(decided);
        }

        @Override
        public Optional<Document> edited(Friends state) {
            return put.edited(state);
        }

        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            UserId id = put.user.id();
            Optional<UserProfile> before = state.user(id);
            Read<UserMetadata> read = new UserMetadata(
                            before.map(UserProfile::members).orElse(Map.of()), state.ownMembers(id))
                    .replacedByUser(put.user.members(), protectedNames);
            if (read instanceof Read.Bad<UserMetadata> bad) {
                return Outcome.answered(bad.why());
            }
            UserMetadata metadata = ((Read.Good<UserMetadata>) read).value();
            UserProfile after = new UserProfile(id, put.user.name(), UserProfile.texts(metadata.members()));
            return before.equals(Optional.of(after))
                    ? Outcome.answered(Answer.done(after))
                    : Outcome.logged(new OwnProfilePut(after, metadata.ofUser(), before.isEmpty(), this));
        }
    }

    @Message(value = 0x04A5, format = UserSettings.FORMAT)
    record OwnProfilePut(UserProfile user, List<String> ownMembers, boolean isNew, PutOwnProfile cause)
            implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.put(user, ownMembers);
        }

        @Override
        public Answer answer(Friends state, Moment moment) {
            return isNew ? Answer.created(user) : Answer.done(user);
        }
    }
}
