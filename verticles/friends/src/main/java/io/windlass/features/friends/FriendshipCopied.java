package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Link;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The second user's partition has stored a copy of a friendship. */
@Message(value = 0x0484, format = FriendsEvent.FORMAT)
record FriendshipCopied(CopyFriendship cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        cause.store(state, Expiries.Sides.NONE, Link.FRIENDS);
    }
}
