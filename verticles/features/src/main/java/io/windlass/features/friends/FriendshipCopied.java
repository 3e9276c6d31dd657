package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The second user's partition has stored a copy of a friendship. */
@Message(value = 0x0484, format = FriendsEvent.FORMAT)
record FriendshipCopied(CopyFriendship cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        Pair pair = cause.pair();
        state.put(
                new Friendship(
                        pair.firstKey(),
                        pair.secondKey(),
                        cause.firstShown(),
                        cause.secondShown(),
                        cause.hasEnded() ? Friendship.State.ENDED : Friendship.State.COPY,
                        cause.endNanos(),
                        cause.decidedNanos(),
                        state.friendship(pair).map(Friendship::pair).orElse(0L)),
                pair);
        state.put(pair, Expiries.Sides.NONE, true);
    }

    @Override
    public Answer answer(Friends state, Moment moment) {
        return NOTHING;
    }
}
