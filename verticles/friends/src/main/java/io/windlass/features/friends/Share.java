package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.ports.memory.Growth;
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
    public Growth growth(Friends decided) {
        return wish.growth(decided);
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Outcome<Friends> plain = whole(state).decide(state, moment);
        boolean isNew = known(state).isEmpty();
        if (!(plain instanceof Outcome.Logged<Friends>) && (isNew || keepsSides(state))) {
            return plain;
        }
        return logged(state, isNew && !isByKey ? new Invited(this) : befriended(state, isNew, moment));
    }

    Befriended befriended(Friends state, boolean isNew, Moment moment) {
        Befriend whole = whole(state);
        return new Befriended(whole, whole.shown(state, moment), isNew);
    }

    /** Logs {@code event} behind the change of the expiries, if there is one. */
    Outcome.Logged<Friends> logged(Friends state, Event<Friends> event) {
        return new Outcome.Logged<>(
                keepsSides(state) ? List.of(event) : List.of(new Expiry.ExpirySet(this, sides(state)), event));
    }

    private Optional<Friendship> known(Friends state) {
        return state.friendship(wish.pair()).filter(one -> one.state().isFriendship());
    }

    private boolean keepsSides(Friends state) {
        return sides(state).equals(state.sides(wish.pair()));
    }

    private Expiries.Sides sides(Friends state) {
        Expiries.Sides before = state.sides(wish.pair());
        return keepsEnd ? before : withEnd(before, known(state));
    }

    private Befriend whole(Friends state) {
        long endNanos = sides(state)
                .last()
                .or(() -> known(state).map(Friendship::endNanos))
                .orElse(wish.endNanos());
        return new Befriend(wish.pair(), wish.isByFirst(), wish.precision(), endNanos);
    }

    private Expiries.Sides withEnd(Expiries.Sides before, Optional<Friendship> known) {
        boolean isFirst = wish.isByFirst();
        Expiries.Sides after = before.with(isFirst, Optional.of(wish.endNanos()));
        // A friend who has followed this user's expiry has agreed to that time, and to no later
        // one.
        return known.filter(one -> !isByKey && before.own(!isFirst).isEmpty())
                .filter(one -> one.link() == Link.FRIENDS && one.shown(!isFirst) != Precision.OFF)
                .filter(one -> wish.endNanos() > one.endNanos())
                .map(one -> after.with(!isFirst, Optional.of(one.endNanos())))
                .orElse(after);
    }
}
