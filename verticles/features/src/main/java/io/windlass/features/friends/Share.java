package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Befriend} that changes only the requesting user's side. An end user speaks for one side
 * alone, and never shows the friend more, or for longer, than the friend has agreed to.
 *
 * @param keepsEnd whether the request has no expiry, so that the user keeps the present one
 * @param isByKey whether the application speaks, for both users
 */
@Message(value = 0x0408, format = 3)
record Share(Befriend wish, boolean keepsEnd, boolean isByKey) implements FriendsCommand, AddsRows {
    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Optional<Friendship> known =
                state.friendship(wish.pair()).filter(one -> one.state().isFriendship());
        Expiries.Sides before = state.sides(wish.pair());
        Expiries.Sides after = keepsEnd ? before : withEnd(before, known);
        long endNanos = after.last().or(() -> known.map(Friendship::endNanos)).orElse(wish.endNanos());
        Befriend whole = new Befriend(wish.pair(), wish.isByFirst(), wish.precision(), endNanos);
        Outcome<Friends> plain = whole.decide(state, moment);
        if (!(plain instanceof Outcome.Logged<Friends>) && (known.isEmpty() || after.equals(before))) {
            return plain;
        }
        Event<Friends> event = known.isEmpty() && !isByKey
                ? new Invited(this)
                : new Befriended(whole, whole.shown(state, moment), known.isEmpty());
        return new Outcome.Logged<>(
                after.equals(before) ? List.of(event) : List.of(new Expiry.ExpirySet(this, after), event));
    }

    private Expiries.Sides withEnd(Expiries.Sides before, Optional<Friendship> known) {
        boolean isFirst = wish.isByFirst();
        Expiries.Sides after = before.with(isFirst, Optional.of(wish.endNanos()));
        // A friend who has followed this user's expiry has agreed to that time, and to no later
        // one.
        return known.filter(one -> !isByKey && before.own(!isFirst).isEmpty())
                .filter(one -> (isFirst ? one.secondShown() : one.firstShown()) != Precision.OFF)
                .filter(one -> wish.endNanos() > one.endNanos())
                .map(one -> after.with(!isFirst, Optional.of(one.endNanos())))
                .orElse(after);
    }
}
