package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * A user's profile was stored.
 *
 * @param isNew whether it was created rather than replaced
 */
@Message(value = 0x0481, format = FriendsEvent.FORMAT)
record UserPut(PutUser cause, boolean isNew) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        state.put(cause.user(), List.of());
    }

    @Override
    public Answer answer(Friends state, Moment moment) {
        return isNew ? Answer.created(cause.user()) : Answer.done(cause.user());
    }
}
