package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.kernel.feature.CausalFeature;
import io.windlass.kernel.feature.Causes;
import java.util.List;
import java.util.stream.IntStream;

/** The part of the friends' feature that keeps a friendship and its copy together in a restore. */
interface FriendsCauses extends CausalFeature<Friends> {

    @Override
    default Causes<Friends> causes(List<Causes.Log<Friends>> group) {
        return (event, log) -> {
            int wholeFrom = group.get(log).rows().forks.wholeFrom();
            if (event instanceof FriendshipCopied copied) {
                return ofCopy(group, wholeFrom, copied.cause());
            }
            if (event instanceof Expiry.ExpiriesCopied copied) {
                return ofCopy(group, wholeFrom, copied.cause().copy());
            }
            if (event instanceof Relate.LinkCopied copied) {
                return ofCopy(group, wholeFrom, copied.cause().copy());
            }
            return event instanceof FriendshipConfirmed confirmed
                    ? ofConfirmation(group, wholeFrom, confirmed.cause())
                    : IntStream.empty();
        };
    }

    private static IntStream ofCopy(List<Causes.Log<Friends>> group, int wholeFrom, CopyFriendship copy) {
        int owner = copy.pair().toFirst().partition(group.size(), wholeFrom).orElseThrow();
        return Causes.unless(group.get(owner).newest().timeNanos() >= copy.decidedNanos(), owner);
    }

    /** The copy of a friendship that has ended may be forgotten already. */
    private static IntStream ofConfirmation(List<Causes.Log<Friends>> group, int wholeFrom, ConfirmFriendship confirm) {
        int other = confirm.pair().toSecond().partition(group.size(), wholeFrom).orElseThrow();
        boolean mayBeForgotten =
                group.get(other).newest().timeNanos() >= confirm.decidedNanos() + Friendship.KEPT_NANOS;
        return Causes.unless(
                group.get(other)
                        .rows()
                        .friendship(confirm.pair())
                        .map(copy -> copy.decidedNanos() >= confirm.decidedNanos())
                        .orElse(mayBeForgotten),
                other);
    }
}
