package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Invitation;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A user began a friendship in which the friend stays hidden until the friend answers. */
@Message(value = 0x0488, format = 3)
record Invited(Share cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        Befriend wish = cause.wish();
        state.put(wish.after(state, Precision.OFF, moment), wish.pair());
        state.invite(new Invitation(wish.pair(), !wish.isByFirst()));
    }

    @Override
    public Answer answer(Friends state, Moment moment) {
        return Answer.created(cause.wish().document(state));
    }
}
