package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Creates a friendship, or changes its expiry or the requesting user's precision.
 *
 * @param isByFirst whether the first user of {@code pair} makes the request
 * @param precision the precision with which that user is shown; if empty, it stays unchanged, or is
 *     exact in a new friendship
 * @param endNanos when the friendship ends, {@link Long#MAX_VALUE} for never
 */
@Message(value = 0x0402, format = 2)
record Befriend(Pair pair, boolean isByFirst, Optional<Precision> precision, long endNanos)
        implements FriendsCommand, AddsRows {

    /** A user can always hide or block. The rows of a relation have a fixed size. */
    @Override
    public Growth growth(Friends decided) {
        return decided.storedLink(pair) == Link.NONE ? Growth.NEW_ITEM : Growth.NONE;
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Optional<Friendship> before = state.friendship(pair);
        boolean isNew = before.isEmpty() || !before.get().state().isFriendship();
        if (isNew && state.isFull(pair, Link.FRIENDS)) {
            return Outcome.refused(FriendsRejection.TOO_MANY_FRIENDS);
        }
        Friendship after = after(state, Precision.EXACT, moment);
        Precision shown = shown(state, moment);
        return !isNew && before.get().isLike(after) && !state.isInvited(pair, isByFirst)
                ? Outcome.answered(Answer.done(document(state)))
                : Outcome.logged(new Befriended(this, shown, isNew));
    }

    /**
     * Returns the resulting friendship. In a new one, the other user's precision is {@code
     * ofOther}.
     */
    Friendship after(Friends state, Precision ofOther, Moment moment) {
        Optional<Friendship> before = state.friendship(pair);
        Optional<Friendship> known = before.filter(one -> one.state().isFriendship());
        Precision first = known.map(Friendship::firstShown).orElse(ofOther);
        Precision second = known.map(Friendship::secondShown).orElse(ofOther);
        boolean hasChosen = known.isPresent() && !state.isInvited(pair, isByFirst);
        Precision own = precision.orElse(hasChosen ? (isByFirst ? first : second) : Precision.EXACT);
        return new Friendship(
                pair.firstKey(),
                pair.secondKey(),
                isByFirst ? own : first,
                isByFirst ? second : own,
                Friendship.State.TO_TELL,
                endNanos,
                moment.timeNanos(),
                before.map(Friendship::pair).orElse(0L),
                known.map(Friendship::link).orElse(Link.FRIENDS));
    }

    /** The precision with which the requesting user is shown afterwards. */
    Precision shown(Friends state, Moment moment) {
        return after(state, Precision.EXACT, moment).shown(isByFirst);
    }

    FriendDocument document(Friends state) {
        return FriendDocument.of(state, pair, isByFirst ? pair.first() : pair.second());
    }
}
