package io.windlass.features.friends;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.spi.locations.Trails;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The users of one partition and their friendships. */
final class Friends {
    static final List<RowType<?>> TABLES =
            List.of(
                    UserProfile.ROWS,
                    Friendship.ROWS,
                    FriendCount.ROWS,
                    Erasure.ROWS,
                    Invitation.ROWS);

    private final Records<UserId, UserProfile> users;
    private final Rows<Friendship> friendships;
    private final Records<Id128, FriendCount> counts;
    private final Records<Id128, Erasure> erasures;
    private final Records<Pair, Invitation> invitations;
    private final ByteStore texts;
    private final FriendGraph graph = new FriendGraph();

    /** Creates the state over {@code source}. Committed erasures are applied to {@code trails}. */
    Friends(TableSource source, Trails trails) {
        users = UserProfile.ROWS.in(source);
        friendships = source.rows(Friendship.ROWS);
        counts = FriendCount.ROWS.in(source);
        erasures = Erasure.ROWS.in(source);
        invitations = Invitation.ROWS.in(source);
        texts = source.bytes();
        friendships.follow(graph);
        source.rows(Erasure.ROWS).follow(new Erasure.Follower(trails));
    }

    Optional<UserProfile> user(UserId id) {
        return users.find(id);
    }

    Optional<Friendship> friendship(Pair pair) {
        return friendships.find(pair.key());
    }

    /** Whether {@code user} has the maximum number of friends. */
    boolean isFull(Id128 user) {
        return counts.find(user).filter(known -> known.count() >= FriendCount.MAX).isPresent();
    }

    /** The committed friendships by user. */
    FriendGraph graph() {
        return graph;
    }

    /** Whether the first or the second user has not answered an invitation yet. */
    boolean isInvited(Pair pair, boolean isFirst) {
        return invitations.count() > 0
                && invitations.find(pair).filter(one -> one.isToFirst() == isFirst).isPresent();
    }

    void invite(Invitation invitation) {
        invitations.put(invitation);
    }

    /** Removes the invitation of a friendship, if it has one. */
    void endInvitation(Pair pair) {
        if (invitations.count() > 0 && invitations.contains(pair)) {
            invitations.remove(pair);
        }
    }

    void put(UserProfile user) {
        users.put(user);
    }

    void put(Erasure erasure) {
        erasures.put(erasure);
    }

    /** Inserts or replaces a friendship; the user ids are stored on the first insert. */
    void put(Friendship friendship, Pair pair) {
        boolean isNow = friendship.state().isFriendship();
        if (isNow != friendship(pair).filter(one -> one.state().isFriendship()).isPresent()) {
            count(friendship.first(), isNow ? 1 : -1);
            count(friendship.second(), isNow ? 1 : -1);
        }
        friendships.put(
                friendship.pair() == 0
                        ? friendship.withPair(texts.add(pair.toBytes()))
                        : friendship);
    }

    private void count(Id128 user, int more) {
        int count = counts.find(user).map(FriendCount::count).orElse(0) + more;
        if (count == 0) {
            counts.remove(user);
        } else {
            counts.put(new FriendCount(user, count));
        }
    }

    void forget(Pair pair) {
        long ids = friendship(pair).orElseThrow().pair();
        friendships.remove(pair.key());
        texts.remove(ids);
    }

    /** Returns the commands that expire friendships and remove old tombstones. */
    List<FriendsCommand> due(long nowNanos, int countMax) {
        List<FriendsCommand> due = new ArrayList<>();
        for (Key key : graph.due(nowNanos, countMax)) {
            Friendship friendship = friendships.find(key).orElseThrow();
            due.add(new ForgetFriendship(pair(friendship)));
        }
        return due;
    }

    /** Returns up to {@code countMax} friendships that still have to be copied. */
    List<Friendship> toTell(int countMax) {
        return graph.toTell(countMax).stream()
                .map(key -> friendships.find(key).orElseThrow())
                .toList();
    }

    /** Returns the id of the shown user; empty if the friendship's row is gone. */
    Optional<UserId> user(Shown shown) {
        return friendships
                .find(Key.of(shown.user(), shown.friend()))
                .or(() -> friendships.find(Key.of(shown.friend(), shown.user())))
                .map(this::pair)
                .map(
                        pair ->
                                new UserId(
                                        pair.tenant(),
                                        pair.firstKey().equals(shown.user())
                                                ? pair.first()
                                                : pair.second()));
    }

    /** Returns the id of the friend of an edge of the {@link #graph}. */
    String friendId(Shown shown) {
        return friendships
                .find(Key.of(shown.user(), shown.friend()))
                .map(row -> pair(row).second())
                .or(
                        () ->
                                friendships
                                        .find(Key.of(shown.friend(), shown.user()))
                                        .map(row -> pair(row).first()))
                .orElseThrow();
    }

    /** The ids of two friends. */
    Pair pair(Friendship friendship) {
        return Pair.read(texts.get(friendship.pair()));
    }
}
