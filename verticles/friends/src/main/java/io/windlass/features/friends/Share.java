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
        Outcome<Friends> plain = until(endNanos(state)).decide(state, moment);
        boolean isNew = known(state).isEmpty();
        if (!(plain instanceof Outcome.Logged<Friends>) && (isNew || keepsSides(state))) {
            return plain;
        }
        return isNew && !isByKey
                ? new Outcome.Logged<>(behindExpiry(state, new Invited(this)))
                : logged(state, isNew, moment);
    }

    /** Logs the terms. Up to format 4, every friendship ends with the later expiry of its users. */
    Outcome.Logged<Friends> logged(Friends state, boolean isNew, Moment moment) {
        Precision shown = wish.shown(state, moment);
        long endNanos = endNanos(state);
        long olderEndNanos = keepsSides(state) ? endNanos : sides(state).last().orElseThrow();
        List<Event<Friends>> older = behindExpiry(state, new Befriended(until(olderEndNanos), shown, isNew));
        if (endNanos == olderEndNanos) {
            return new Outcome.Logged<>(older);
        }
        return new Outcome.Logged<>(
                List.of(new Expiry.OwnExpirySet(this, sides(state)), new Befriended(until(endNanos), shown, isNew)),
                older);
    }

    private List<Event<Friends>> behindExpiry(Friends state, Event<Friends> event) {
        return keepsSides(state) ? List.of(event) : List.of(new Expiry.ExpirySet(this, sides(state)), event);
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

    /** Only a key that joins two strangers makes a temporary friendship, and only a key shortens one. */
    private long endNanos(Friends state) {
        if (known(state).isEmpty()) {
            return isByKey ? wish.endNanos() : Long.MAX_VALUE;
        }
        long before = known(state).orElseThrow().endNanos();
        if (keepsSides(state) || before == Long.MAX_VALUE) {
            return before;
        }
        return isByKey ? sides(state).last().orElseThrow() : Math.max(before, wish.endNanos());
    }

    private Befriend until(long endNanos) {
        return new Befriend(wish.pair(), wish.isByFirst(), wish.precision(), endNanos);
    }

    private Expiries.Sides withEnd(Expiries.Sides before, Optional<Friendship> known) {
        boolean isFirst = wish.isByFirst();
        Expiries.Sides after = before.with(isFirst, Optional.of(wish.endNanos()));
        // In a temporary friendship, the friend has agreed to its end, and to no later time.
        return known.filter(one -> !isByKey && before.own(!isFirst).isEmpty())
                .filter(one -> one.link() == Link.FRIENDS && one.shown(!isFirst) != Precision.OFF)
                .filter(one -> wish.endNanos() > one.endNanos())
                .map(one -> after.with(!isFirst, Optional.of(one.endNanos())))
                .orElse(after);
    }
}
