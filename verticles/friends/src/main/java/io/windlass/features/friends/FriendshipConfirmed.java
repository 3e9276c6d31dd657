package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The second user's partition has confirmed its copy of a friendship. */
@Message(value = 0x0485, format = FriendsEvent.FORMAT)
record FriendshipConfirmed(ConfirmFriendship cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        Friendship before = state.friendship(cause.pair()).orElseThrow();
        boolean isFriendship = before.state().isFriendship();
        state.put(before.with(isFriendship ? Friendship.State.TOLD : Friendship.State.ENDED), cause.pair());
    }
}
