package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.locations.Trails;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The users of one partition and their friendships. */
public final class Friends implements DeletedUser.Source {
    public static final List<RowType<?>> TABLES = List.of(
            UserProfile.ROWS,
            Friendship.ROWS,
            FriendCount.ROWS,
            Erasure.ROWS,
            Invitation.ROWS,
            Expiries.ROWS,
            DeletedUser.ROWS,
            Expiries.Postponed.ROWS,
            UserProfile.OwnMembers.ROWS,
            Expiries.OfKey.ROWS);

    private final Records<UserId, UserProfile> users;
    private final Records<UserId, UserProfile.OwnMembers> ownMembers;
    public final NameIndex<UserProfile> usersByName;
    private final Rows<Friendship> friendships;
    private final Records<Id128, FriendCount> counts;
    private final Records<Id128, Erasure> erasures;
    public final SortedRecords<Erasure> erasuresByTime;
    private final Records<Pair, Invitation> invitations;
    public final SortedRecords<Invitation> oldInvitations;
    private final Records<Expiries.Users, Expiries> expiries;
    private final SortedRecords<Expiries> expiriesByTime;
    public final Records<Pair, Expiries.Postponed> postponements;
    public final Records<Pair, Expiries.OfKey> expiriesOfKeys;
    private final Records<Id128, DeletedUser> deleted;
    private final SortedRecords<DeletedUser> deletedInOrder;
    public final Forks forks;
    private final ByteStore texts;
    private final FriendGraph graph = new FriendGraph();

    /** Creates the state over {@code source}. Committed erasures are applied to {@code trails}. */
    public Friends(TableSource source, Trails trails) {
        users = UserProfile.ROWS.in(source);
        ownMembers = UserProfile.OwnMembers.ROWS.in(source);
        this.usersByName =
                users.namedBy(row -> row.id().tenant(), row -> row.id().userId());
        friendships = source.rows(Friendship.ROWS);
        counts = FriendCount.ROWS.in(source);
        erasures = Erasure.ROWS.in(source);
        erasuresByTime = erasures.sortedBy(Erasure::untilNanos);
        invitations = Invitation.ROWS.in(source);
        oldInvitations = invitations.sortedBy(any -> 0);
        forks = new Forks(source);
        texts = source.bytes();
        expiries = Expiries.ROWS.in(source);
        expiriesByTime = expiries.sortedBy(Expiries::wakeNanos);
        postponements = Expiries.Postponed.ROWS.in(source);
        expiriesOfKeys = Expiries.OfKey.ROWS.in(source);
        deleted = DeletedUser.ROWS.in(source);
        deletedInOrder = deleted.sortedBy(DeletedUser::sequence);
        friendships.follow(graph);
        expiries.follow(graph.expiries());
        source.rows(Erasure.ROWS).follow(new Erasure.Follower(trails));
    }

    public Optional<UserProfile> user(UserId id) {
        return users.find(id);
    }

    public Optional<Friendship> friendship(Pair pair) {
        return friendships.find(pair.key());
    }

    /** The users of the row with this key, if it exists. */
    public Optional<Pair> pairAt(Key key) {
        return friendships.find(key).map(this::pair);
    }

    /** The relation of two users. */
    public Link link(Pair pair) {
        return invitations
                .find(pair)
                .map(one -> Link.invitationBy(!one.isToFirst()))
                .orElseGet(() -> storedLink(pair));
    }

    /** The same, but an {@link Invitation} counts as a friendship. */
    public Link storedLink(Pair pair) {
        return friendship(pair).map(Friendship::standing).orElse(Link.NONE);
    }

    /** Whether the link {@code next} would exceed a count of one of the users. */
    public boolean isFull(Pair pair, Link next) {
        List<Id128> taken = counters(pair, storedLink(pair));
        return counters(pair, next).stream()
                .filter(key -> !taken.contains(key))
                .flatMap(key -> counts.find(key).stream())
                .anyMatch(known -> known.count() >= FriendCount.MAX);
    }

    private static List<Id128> counters(Pair pair, Link link) {
        return Stream.of(true, false)
                .flatMap(isFirst -> link.counter(pair, isFirst).stream())
                .toList();
    }

    /** The committed friendships, invitations and blocks that a user knows of. */
    public Stream<Pair> pairsOf(UserId user) {
        return pairsOf(user.key());
    }

    public Stream<Pair> pairsOf(Id128 user) {
        return graph.keysOf(user).flatMap(key -> friendships.find(key).stream()).map(this::pair);
    }

    /** The users whose committed invitations {@code user} has not answered. */
    public Stream<String> invitersOf(Id128 user) {
        return graph.edgelessOf(user)
                .flatMap(key -> friendships.find(key).stream())
                .filter(row -> row.standing() == Link.invitationBy(row.second().equals(user)))
                .map(row -> row.second().equals(user)
                        ? pair(row).first()
                        : pair(row).second());
    }

    /** The committed friendships by user. */
    public FriendGraph graph() {
        return graph;
    }

    /** Whether the first or the second user has not answered an invitation yet. */
    public boolean isInvited(Pair pair, boolean isFirst) {
        return invitations.count() > 0
                && invitations
                        .find(pair)
                        .filter(one -> one.isToFirst() == isFirst)
                        .isPresent();
    }

    public void invite(Invitation invitation) {
        invitations.put(invitation);
    }

    /** Removes the invitation of a friendship, if it has one. */
    public void endInvitation(Pair pair) {
        if (invitations.count() > 0 && invitations.contains(pair)) {
            invitations.remove(pair);
        }
    }

    /** See {@link UserProfile.OwnMembers}. */
    public List<String> ownMembers(UserId id) {
        return ownMembers.find(id).map(UserProfile.OwnMembers::names).orElse(List.of());
    }

    public void put(UserProfile user, List<String> own) {
        users.put(user);
        if (own.isEmpty()) {
            ownMembers.removeIfPresent(user.id());
        } else {
            ownMembers.put(new UserProfile.OwnMembers(user.id(), own));
        }
    }

    /** Removes the profile, and leaves tombstones for the history and the last location. */
    public void delete(UserId id, Moment moment) {
        users.removeIfPresent(id);
        ownMembers.removeIfPresent(id);
        put(new Erasure(id.key(), moment.timeNanos()));
        deleted.put(new DeletedUser(id.key(), id, moment.timeNanos(), moment.sequence()));
    }

    @Override
    public Optional<DeletedUser> deleted(Id128 user) {
        return deleted.count() == 0 ? Optional.empty() : deleted.find(user);
    }

    @Override
    public List<DeletedUser> deletedAfter(long sequence, int countMax) {
        return deletedInOrder.between(sequence + 1, Long.MAX_VALUE, countMax);
    }

    @Override
    public boolean isErased(Id128 user, long timeNanos) {
        return erasures.count() > 0
                && erasures.find(user)
                        .filter(one -> timeNanos <= one.untilNanos())
                        .isPresent();
    }

    public void forgetDeleted(Id128 user) {
        deleted.remove(user);
    }

    /** The expiries that the two users have set. */
    public Expiries.Sides sides(Pair pair) {
        return expiries.count() == 0
                ? Expiries.Sides.NONE
                : expiries.find(Expiries.Users.of(pair)).map(Expiries::sides).orElse(Expiries.Sides.NONE);
    }

    /** Replaces the expiries of a friendship. */
    public void put(Pair pair, Expiries.Sides sides, boolean isCopy) {
        if (!sides.equals(Expiries.Sides.NONE)) {
            expiries.put(new Expiries(Expiries.Users.of(pair), pair.tenant(), sides, isCopy));
        } else if (!sides(pair).equals(sides)) {
            expiries.remove(Expiries.Users.of(pair));
        }
    }

    /** Removes the expiries of a friendship that ends. */
    public void removeExpiries(Pair pair) {
        put(pair, Expiries.Sides.NONE, false);
        postponements.removeIfPresent(pair);
        expiriesOfKeys.removeIfPresent(pair);
    }

    /** Returns the friendships in which a user's sharing has expired. */
    public List<Pair> dueOnOneSide(Deadlines deadlines, int countMax) {
        return expiriesByTime.due(Long.MIN_VALUE, deadlines, countMax).stream()
                .map(row -> Key.of(row.users().first(), row.users().second()))
                .flatMap(key -> friendships.find(key).stream())
                .map(this::pair)
                .toList();
    }

    public void put(Erasure erasure) {
        erasures.put(erasure);
    }

    public boolean has(Erasure erasure) {
        return erasures.find(erasure.user()).equals(Optional.of(erasure));
    }

    public void forget(Erasure erasure) {
        erasures.remove(erasure.user());
    }

    /** Inserts or replaces a friendship; the user ids are stored on the first insert. */
    public void put(Friendship friendship, Pair pair) {
        Link before = storedLink(pair);
        if (before != friendship.standing()) {
            counters(pair, before).forEach(key -> count(key, -1));
            counters(pair, friendship.standing()).forEach(key -> count(key, 1));
        }
        friendships.put(friendship.pair() == 0 ? friendship.withPair(texts.add(pair.toBytes())) : friendship);
    }

    private void count(Id128 user, int more) {
        int count = counts.find(user).map(FriendCount::count).orElse(0) + more;
        if (count == 0) {
            counts.remove(user);
        } else {
            counts.put(new FriendCount(user, count));
        }
    }

    public void forget(Pair pair) {
        long ids = friendship(pair).orElseThrow().pair();
        friendships.remove(pair.key());
        texts.remove(ids);
    }

    /** Returns the friendships that have expired, and those whose tombstones are old. */
    public List<Pair> due(Deadlines deadlines, int countMax) {
        return graph.due(deadlines, countMax).stream()
                .map(key -> pair(friendships.find(key).orElseThrow()))
                .toList();
    }

    /** Returns up to {@code countMax} friendships that still have to be copied. */
    public List<Friendship> toTell(int countMax) {
        return graph.toTell(countMax).stream()
                .map(key -> friendships.find(key).orElseThrow())
                .toList();
    }

    /** Returns the id of the shown user; empty if the friendship's row is gone. */
    public Optional<UserId> user(Shown shown) {
        return friendships
                .find(Key.of(shown.user(), shown.friend()))
                .or(() -> friendships.find(Key.of(shown.friend(), shown.user())))
                .map(this::pair)
                .map(pair ->
                        new UserId(pair.tenant(), pair.firstKey().equals(shown.user()) ? pair.first() : pair.second()));
    }

    /** The ids of two friends. */
    public Pair pair(Friendship friendship) {
        return Pair.read(texts.get(friendship.pair()));
    }

    /** An erasure does not tell its user, so both children keep it. */
    public static Division<Friends> division() {
        return new Division<Friends>()
                .routed(UserProfile.ROWS, row -> row.id().route())
                .routed(UserProfile.OwnMembers.ROWS, row -> row.id().route())
                .routed(DeletedUser.ROWS, row -> row.id().route())
                .routed(Invitation.ROWS, row -> row.pair().toFirst())
                .routed(Expiries.Postponed.ROWS, row -> row.pair().toFirst())
                .routed(Expiries.OfKey.ROWS, row -> row.pair().toFirst())
                .copied(Erasure.ROWS)
                .by(Friends::divide, Friendship.ROWS, FriendCount.ROWS, Expiries.ROWS);
    }

    /** The child of the first user goes on deciding a friendship, and that of the second keeps a copy. */
    private void divide(Fork fork) {
        List<Friendship> all = new ArrayList<>();
        friendships.forEach(all::add);
        for (Friendship row : all) {
            Pair pair = pair(row);
            if (fork.owns(pair.toFirst())) {
                continue;
            }
            if (fork.owns(pair.toSecond())) {
                friendships.put(row.with(row.state().isFriendship() ? Friendship.State.COPY : Friendship.State.ENDED));
                put(pair, sides(pair), true);
            } else {
                counters(pair, row.standing()).forEach(key -> count(key, -1));
                put(pair, Expiries.Sides.NONE, true);
                forget(pair);
            }
        }
    }
}
