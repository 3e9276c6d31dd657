package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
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
 * A {@link Befriend} with the expiries of both sides. An end user speaks for one side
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
        if (!(plain instanceof Outcome.Logged<Friends>)
                && (isNew || (keepsSides(state) && ofKey(state).equals(storedOfKey(state))))) {
            return plain;
        }
        return isNew && !isByKey
                ? new Outcome.Logged<>(behindExpiry(state, new Invited(this)))
                : logged(state, isNew, moment);
    }

    Outcome.Logged<Friends> logged(Friends state, boolean isNew, Moment moment) {
        Outcome.Logged<Friends> change = change(state, isNew, moment);
        return ofKey(state).equals(storedOfKey(state))
                ? change
                : new Outcome.Logged<>(
                        change.behind(new Expiry.ExpiryAuthorsSet(this, ofKey(state)))
                                .events(),
                        change.events());
    }

    /** Up to format 4, every friendship ends with the later expiry of its users. */
    private Outcome.Logged<Friends> change(Friends state, boolean isNew, Moment moment) {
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
        if (keepsEnd) {
            return before;
        }
        boolean isFirst = wish.isByFirst();
        Expiries.Sides after = before.with(isFirst, Optional.of(wish.endNanos()));

        return isByKey && known(state).isPresent() ? after.with(!isFirst, friendsExpiry(state, before)) : after;
    }

    /** A key's expiry holds for the friend too. It postpones none that the friend has chosen. */
    private Optional<Long> friendsExpiry(Friends state, Expiries.Sides before) {
        Optional<Long> own = before.own(!wish.isByFirst());
        long end = known(state).orElseThrow().endNanos();
        if (end != Long.MAX_VALUE) {
            return own.filter(nanos -> nanos != end);
        }
        return friendsChoice(state).or(() -> Optional.of(wish.endNanos()).filter(nanos -> nanos != Long.MAX_VALUE));
    }

    /** The expiry that the friend has chosen, unless it is later than that of this request. */
    private Optional<Long> friendsChoice(Friends state) {
        return state.sides(wish.pair())
                .own(!wish.isByFirst())
                .filter(nanos -> nanos <= wish.endNanos()
                        && nanos != Long.MAX_VALUE
                        && !storedOfKey(state).has(!wish.isByFirst()));
    }

    private Expiries.OfKey storedOfKey(Friends state) {
        return state.expiriesOfKeys.find(wish.pair()).orElse(new Expiries.OfKey(wish.pair(), false, false));
    }

    private Expiries.OfKey ofKey(Friends state) {
        Expiries.OfKey before = storedOfKey(state);
        if (keepsEnd
                || known(state).filter(one -> one.endNanos() == Long.MAX_VALUE).isEmpty()) {
            return before;
        }
        boolean isSet = isByKey && wish.endNanos() != Long.MAX_VALUE;
        Expiries.OfKey after = before.with(wish.isByFirst(), isSet);
        return isByKey
                ? after.with(!wish.isByFirst(), isSet && friendsChoice(state).isEmpty())
                : after;
    }

    /** Only a key that joins two strangers makes a temporary friendship, and only a key moves its end. */
    private long endNanos(Friends state) {
        long before = known(state).map(Friendship::endNanos).orElse(Long.MAX_VALUE);
        boolean moves = isByKey && (known(state).isEmpty() || (!keepsEnd && before != Long.MAX_VALUE));
        return moves ? wish.endNanos() : before;
    }

    private Befriend until(long endNanos) {
        return new Befriend(wish.pair(), wish.isByFirst(), wish.precision(), endNanos);
    }
}
