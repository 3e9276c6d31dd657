package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands and events of the expiries that each side of a friendship has. */
final class Expiry {
    private Expiry() {}

    /** A user has set an expiry; the change of the friendship follows in the same frame. */
    @Message(value = 0x0489, format = 3)
    record ExpirySet(Share cause, Expiries.Sides sides) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.put(cause.wish().pair(), sides, false);
        }
    }

    /** An {@link ExpirySet} that the friendship outlasts. A leader of format 4 would not hide the user. */
    @Message(value = 0x04A1, format = 5)
    record OwnExpirySet(Share cause, Expiries.Sides sides) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.put(cause.wish().pair(), sides, false);
        }
    }

    /** The author of an expiry has changed. */
    @Message(value = 0x04A6, format = 6)
    record ExpiryAuthorsSet(Share cause, Expiries.OfKey ofKey) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.expiriesOfKeys.put(ofKey);
        }
    }

    /** Only format 5 has logged it, when a user moved the end of a temporary friendship. */
    @Message(value = 0x04A2, format = 5)
    record PostponementSet(Share cause, boolean isPostponed) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            Befriend wish = cause.wish();
            if (isPostponed) {
                state.postponements.put(new Expiries.Postponed(wish.pair(), wish.isByFirst()));
            } else {
                state.postponements.remove(wish.pair());
            }
        }
    }

    /** A {@link CopyFriendship} of a friendship that has expiries. */
    @Message(value = 0x0409, format = 3)
    record CopyExpiries(CopyFriendship copy, Expiries.Sides sides) implements FriendsCommand {

        @Override
        public Growth growth(Friends decided) {
            return copy.growth(decided);
        }

        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            return copy.unlessKnown(state, new ExpiriesCopied(this));
        }
    }

    /** The second user's partition has stored a copy of a friendship with its expiries. */
    @Message(value = 0x048A, format = 3)
    record ExpiriesCopied(CopyExpiries cause) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            cause.copy().store(state, cause.sides(), Link.FRIENDS);
        }
    }

    /** Hides the user whose expiry is the earlier one, unless a renewal has overtaken it. */
    @Message(value = 0x040A, format = 3)
    record ExpireSharing(Pair pair) implements FriendsCommand, FreesSpace {
        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            Expiries.Sides sides = state.sides(pair);
            return sides.early() <= moment.timeNanos()
                    ? Outcome.logged(new SharingExpired(this, sides.first().equals(Optional.of(sides.early()))))
                    : Outcome.answered(FriendsEvent.NOTHING);
        }
    }

    /** One user's precision is off, and that user has no expiry any more. */
    @Message(value = 0x048B, format = 3)
    record SharingExpired(ExpireSharing cause, boolean isFirst) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            Pair pair = cause.pair();
            state.put(state.friendship(pair).orElseThrow().hiding(isFirst, moment.timeNanos()), pair);
            state.put(pair, state.sides(pair).with(isFirst, Optional.empty()), false);
        }
    }
}
