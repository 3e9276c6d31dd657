package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * A {@link Befriend} that an end user sends, who speaks for one side alone. It never shows the
 * friend more, or for longer, than the friend has agreed to.
 *
 * @param keepsEnd whether the request has no expiry, so that a friendship keeps its own
 */
@Message(value = 0x0408, format = 3)
record Share(Befriend wish, boolean keepsEnd) implements FriendsCommand {
    @Override
    public boolean isOpening() {
        return true;
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Optional<Friendship> known =
                state.friendship(wish.pair()).filter(one -> one.state().isFriendship());
        if (known.isEmpty()) {
            Outcome<Friends> outcome = wish.decide(state, moment);
            return outcome instanceof Outcome.Logged<Friends>
                    ? Outcome.logged(new Invited(this))
                    : outcome;
        }
        long endNanos = keepsEnd ? known.get().endNanos() : wish.endNanos();
        Precision ofFriend =
                wish.isByFirst() ? known.get().secondShown() : known.get().firstShown();
        return endNanos > known.get().endNanos() && ofFriend != Precision.OFF
                ? Outcome.refused(FriendsRejection.EXPIRY_NOT_AGREED)
                : new Befriend(wish.pair(), wish.isByFirst(), wish.precision(), endNanos)
                        .decide(state, moment);
    }
}
