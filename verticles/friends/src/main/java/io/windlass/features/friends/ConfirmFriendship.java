package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Confirms to the deciding partition that the second user's partition has stored its copy. */
@Message(value = 0x0405, format = 2)
record ConfirmFriendship(Pair pair, long decidedNanos) implements FriendsCommand {

    @Override
    public Growth growth(Friends decided) {
        return Growth.NONE;
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        boolean isWaiting = state.friendship(pair)
                .filter(one -> one.state().isToTell())
                .filter(one -> one.decidedNanos() == decidedNanos)
                .isPresent();
        return isWaiting ? Outcome.logged(new FriendshipConfirmed(this)) : Outcome.answered(FriendsEvent.NOTHING);
    }
}
