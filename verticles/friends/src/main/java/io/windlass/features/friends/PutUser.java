package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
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
                ? Outcome.answered(Answer.done(user))
                : Outcome.logged(new UserPut(this, state.user(user.id()).isEmpty()));
    }
}
