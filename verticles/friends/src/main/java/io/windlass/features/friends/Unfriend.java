package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.answer.Answer;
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

    Answer answer() {
        return Answer.done(out -> {
            out.text("user_id", isByFirst ? pair.first() : pair.second());
            out.text("friend_id", isByFirst ? pair.second() : pair.first());
        });
    }

    /** Ends a friendship or an invitation, and keeps a block. */
    @Message(value = 0x0421, format = 5)
    record RemoveFriend(Pair pair, boolean isByFirst) implements FriendsCommand, FreesSpace {
        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            Unfriend end = new Unfriend(pair, isByFirst);
            return state.link(pair).isBlockBy(isByFirst) ? Outcome.answered(end.answer()) : end.decide(state, moment);
        }
    }
}
