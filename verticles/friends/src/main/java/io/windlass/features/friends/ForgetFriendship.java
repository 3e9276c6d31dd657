package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Ends an expired friendship, or removes the row of one that ended a minute ago. It checks the
 * deadline again, because a renewal may have overtaken it.
 */
@Message(value = 0x0406, format = 2)
record ForgetFriendship(Pair pair) implements FriendsCommand, FreesSpace {
    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Optional<Friendship> due = state.friendship(pair).filter(one -> one.wakeNanos() <= moment.timeNanos());
        if (due.isEmpty()) {
            return Outcome.answered(FriendsEvent.NOTHING);
        }
        return due.get().state().isFriendship()
                ? Outcome.logged(new Unfriended(new Unfriend(pair, true)))
                : Outcome.logged(new FriendshipForgotten(this));
    }
}
