package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * A friendship was created or updated.
 *
 * @param shown the precision with which the requesting user is shown
 * @param isNew whether the friendship was created
 */
@Message(value = 0x0482, format = FriendsEvent.FORMAT)
record Befriended(Befriend cause, Precision shown, boolean isNew) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        state.put(cause.after(state, Precision.EXACT, moment), cause.pair());
        if (state.isInvited(cause.pair(), cause.isByFirst())) {
            state.endInvitation(cause.pair());
        }
    }

    @Override
    public Answer answer(Friends state, Moment moment) {
        FriendDocument document = cause.document(state);
        return isNew ? Answer.created(document) : Answer.done(document);
    }
}
