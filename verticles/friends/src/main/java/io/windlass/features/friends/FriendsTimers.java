package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;

/** Finds the commands that the leader sends by itself. */
record FriendsTimers(LiveRules rules) {
    /** The maximum number of due commands in one turn. */
    private static final int DUE_MAX = 100;

    /** The maximum number of friendships copied to other partitions in one turn. */
    private static final int TOLD_MAX = 1_000;

    List<Command<Friends>> due(Friends committed, Deadlines deadlines) {
        List<Command<Friends>> due = new ArrayList<>();
        committed.due(deadlines, DUE_MAX).forEach(pair -> due.add(new ForgetFriendship(pair)));
        committed.dueOnOneSide(deadlines, DUE_MAX).forEach(pair -> due.add(new Expiry.ExpireSharing(pair)));
        committed.deletedAfter(0, DUE_MAX).stream()
                .filter(user ->
                        deadlines.byAge().delayedBy(rules.inactiveNanos()).isDue(user.atNanos()))
                .forEach(user -> due.add(new UserDeletion.ForgetDeletion(user.id(), user.sequence())));
        committed
                .oldInvitations
                .between(0, 0, DUE_MAX)
                .forEach(old -> due.add(Relate.of(Relate.Move.UPGRADE, old.pair(), true)));
        committed
                .erasuresByTime
                .due(deadlines.byAge().delayedBy(rules.erasureNanos()), DUE_MAX)
                .forEach(old -> due.add(new ForgetErasure(old)));
        return due;
    }

    List<Errand<Friends>> errands(Friends committed) {
        return committed.toTell(TOLD_MAX).stream()
                .map(friendship -> {
                    Pair pair = committed.pair(friendship);
                    CopyFriendship copy = CopyFriendship.of(friendship, pair);
                    Expiries.Sides sides = committed.sides(pair);
                    return new Errand<Friends>(
                            pair.toSecond(),
                            friendship.link() != Link.FRIENDS
                                    ? new Relate.CopyLink(copy, sides, friendship.link())
                                    : sides.equals(Expiries.Sides.NONE) ? copy : new Expiry.CopyExpiries(copy, sides),
                            pair.toFirst(),
                            new ConfirmFriendship(pair, friendship.decidedNanos()));
                })
                .toList();
    }
}
