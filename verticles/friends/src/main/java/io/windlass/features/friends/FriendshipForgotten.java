package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The tombstone of an ended friendship was removed. */
@Message(value = 0x0486, format = FriendsEvent.FORMAT)
record FriendshipForgotten(ForgetFriendship cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        state.forget(cause.pair());
    }
}
