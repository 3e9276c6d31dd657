package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** Two users are not friends any more. */
@Message(value = 0x0483, format = FriendsEvent.FORMAT)
record Unfriended(Unfriend cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        Friendship before = state.friendship(cause.pair()).orElseThrow();
        state.put(before.ended(Friendship.State.END_TO_TELL, moment.timeNanos()), cause.pair());
        state.endInvitation(cause.pair());
        state.removeExpiries(cause.pair());
    }

    @Override
    public Answer answer(Friends state, Moment moment) {
        return cause.answer();
    }
}
