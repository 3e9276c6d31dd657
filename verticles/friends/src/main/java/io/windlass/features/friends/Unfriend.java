package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Ends a friendship, an invitation or the user's own block.
 *
 * @param isByFirst whether the first user of {@code pair} made the request
 */
@Message(value = 0x0403, format = 2)
record Unfriend(Pair pair, boolean isByFirst) implements FriendsCommand, FreesSpace {
    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Link link = state.link(pair);
        return link != Link.NONE && !link.isBlockBy(!isByFirst)
                ? Outcome.logged(new Unfriended(this))
                : Outcome.refused(FriendsRejection.NOT_FRIENDS);
    }
}
