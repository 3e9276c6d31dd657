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
        if (!(plain instanceof Outcome.Logged<Friends>) && (isNew || (keepsSides(state) && !endsPostponement(state)))) {
            return plain;
        }
        return isNew && !isByKey
                ? new Outcome.Logged<>(behindExpiry(state, new Invited(this)))
                : logged(state, isNew, moment);
    }

    /** Logs the terms, and from format 5 on the beginning or end of a postponement. */
    Outcome.Logged<Friends> logged(Friends state, boolean isNew, Moment moment) {
        Outcome.Logged<Friends> terms = terms(state, isNew, moment);
        if (endsPostponement(state)) {
            return terms.preferablyWith(new Expiry.PostponementSet(this, false));
        }
        return postponed(state).isPresent() ? terms.preferablyWith(new Expiry.PostponementSet(this, true)) : terms;
    }

    /** Up to format 4, every friendship ends with the later expiry of its users. */
    private Outcome.Logged<Friends> terms(Friends state, boolean isNew, Moment moment) {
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
        if (overrulesPostponement(state)) {
            return after.with(!isFirst, Optional.empty());
        }
        // In a temporary friendship, the friend has agreed to its end, and to no later time.
        return postponed(state)
                .filter(one -> one.shown(!isFirst) != Precision.OFF)
                .map(one -> after.with(!isFirst, Optional.of(one.endNanos())))
                .orElse(after);
    }

    /** Only a key that joins two strangers makes a temporary friendship, and only a key shortens one. */
    private long endNanos(Friends state) {
        if (known(state).isEmpty()) {
            return isByKey ? wish.endNanos() : Long.MAX_VALUE;
        }
        long before = known(state).orElseThrow().endNanos();
        if (keepsEnd || (before == Long.MAX_VALUE && !overrulesPostponement(state))) {
            return before;
        }
        return isByKey ? sides(state).last().orElseThrow() : Math.max(before, wish.endNanos());
    }

    private Befriend until(long endNanos) {
        return new Befriend(wish.pair(), wish.isByFirst(), wish.precision(), endNanos);
    }

    /** The friendship, if a user postpones its end and the friend has no expiry. */
    private Optional<Friendship> postponed(Friends state) {
        return known(state)
                .filter(one -> !keepsEnd && !isByKey && wish.endNanos() > one.endNanos())
                .filter(one -> one.link() == Link.FRIENDS)
                .filter(one -> state.sides(wish.pair()).own(!wish.isByFirst()).isEmpty());
    }

    /** A postponement ends when a key overrules it, or the other user gets an expiry of their own. */
    private boolean endsPostponement(Friends state) {
        return !keepsEnd && (overrulesPostponement(state) || isPostponedBy(state, !wish.isByFirst()));
    }

    private boolean overrulesPostponement(Friends state) {
        return isByKey && isPostponedBy(state, wish.isByFirst());
    }

    private boolean isPostponedBy(Friends state, boolean isFirst) {
        return state.postponements
                .find(wish.pair())
                .filter(one -> one.isByFirst() == isFirst)
                .isPresent();
    }
}
