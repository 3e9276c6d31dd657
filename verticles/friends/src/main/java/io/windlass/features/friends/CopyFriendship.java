package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Copies a friendship from the first user's partition to the second user's. Duplicate and stale
 * copies are ignored.
 */
@Message(value = 0x0404, format = 2)
record CopyFriendship(
        Pair pair, Precision firstShown, Precision secondShown, boolean hasEnded, long endNanos, long decidedNanos)
        implements FriendsCommand {

    /** The deciding partition has admitted it, and a refused copy would hold back later ones that hide a user. */
    @Override
    public Growth growth(Friends decided) {
        return Growth.NONE;
    }

    /** The copy of a friendship as it is now. */
    static CopyFriendship of(Friendship friendship, Pair pair) {
        return new CopyFriendship(
                pair,
                friendship.firstShown(),
                friendship.secondShown(),
                !friendship.state().isFriendship(),
                friendship.endNanos(),
                friendship.decidedNanos());
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        return unlessKnown(state, new FriendshipCopied(this));
    }

    Outcome<Friends> unlessKnown(Friends state, FriendsEvent event) {
        boolean isKnown = state.friendship(pair)
                .filter(one -> one.decidedNanos() >= decidedNanos)
                .isPresent();
        return isKnown ? Outcome.answered(FriendsEvent.NOTHING) : Outcome.logged(event);
    }

    void store(Friends state, Expiries.Sides sides, Link link) {
        state.put(
                new Friendship(
                        pair.firstKey(),
                        pair.secondKey(),
                        firstShown,
                        secondShown,
                        hasEnded ? Friendship.State.ENDED : Friendship.State.COPY,
                        endNanos,
                        decidedNanos,
                        state.friendship(pair).map(Friendship::pair).orElse(0L),
                        link),
                pair);
        // Released events remove the row first, which decides its place in the table.
        state.put(pair, Expiries.Sides.NONE, true);
        state.put(pair, sides, true);
    }
}
