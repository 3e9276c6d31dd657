package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowFollower;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Indexes the committed friendships by user, and tracks pending copies and expiries. Used on the
 * partition's loop.
 */
public final class FriendGraph implements Circles, RowFollower {
    /** An edge, a key or a deadline, with its entry in a map. */
    private static final long ENTRY_BYTES = 120;

    /** The map or set of one user. */
    private static final long USER_BYTES = 180;

    /** The edges by user, then by friend. */
    private final Map<Id128, Map<Id128, Shown>> shown = new HashMap<>();

    /** The keys of the invitations and blocks that each user knows of. They have no edges. */
    private final Map<Id128, Set<Key>> edgeless = new HashMap<>();

    /** The expiries that users have set, by user and friend. */
    private final Map<Key, Long> ownEnds = new HashMap<>();

    /** Friendships that still have to be copied to the second user's partition. */
    private final Set<Key> toTell = new LinkedHashSet<>();

    /** The deadlines at which friendships expire or their tombstones are removed. */
    private final TreeSet<End> ends =
            new TreeSet<>(Comparator.comparingLong(End::atNanos).thenComparing(End::order));

    private BiConsumer<Id128, Id128> listener = (user, friend) -> {};

    private Consumer<Friendship> invitationListener = invitation -> {};

    /** The old value of the row being updated. */
    private Optional<Friendship> before = Optional.empty();

    /** The entries in the maps and sets of all users. */
    private long entries;

    private record End(long atNanos, Key key) {
        String order() {
            return key.toString();
        }
    }

    @Override
    public void enters(int row, long[] words, int at) {
        Friendship friendship = Friendship.ROWS.read(words, at);
        entries += entries(friendship);
        if (friendship.state().isToTell()) {
            toTell.add(friendship.key());
        }
        if (friendship.wakeNanos() != Long.MAX_VALUE) {
            ends.add(new End(friendship.wakeNanos(), friendship.key()));
        }
        if (friendship.standing() == Link.FRIENDS) {
            put(friendship.first(), friendship.second(), friendship.firstShown(), friendship);
            put(friendship.second(), friendship.first(), friendship.secondShown(), friendship);
        }
        knowers(friendship)
                .forEach(user -> edgeless.computeIfAbsent(user, any -> new LinkedHashSet<>())
                        .add(friendship.key()));
        if (before.filter(friendship::isSeenLike).isEmpty()) {
            tell(friendship);
        }
        if (before.map(Friendship::standing).orElse(Link.NONE) != friendship.standing()) {
            Stream.concat(before.stream(), Stream.of(friendship))
                    .filter(one -> one.standing().isInvitation())
                    .forEach(invitationListener);
        }
        before = Optional.empty();
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        before = Optional.of(remove(words, at));
    }

    @Override
    public void ends(int row, long[] words, int at) {
        tell(remove(words, at));
    }

    private Friendship remove(long[] words, int at) {
        Friendship friendship = Friendship.ROWS.read(words, at);
        entries -= entries(friendship);
        toTell.remove(friendship.key());
        ends.remove(new End(friendship.wakeNanos(), friendship.key()));
        remove(friendship.first(), friendship.second());
        remove(friendship.second(), friendship.first());
        for (Id128 user : knowers(friendship)) {
            edgeless.get(user).remove(friendship.key());
            edgeless.remove(user, Set.of());
        }
        return friendship;
    }

    private static int entries(Friendship row) {
        return row.standing() == Link.FRIENDS ? 2 : knowers(row).size();
    }

    /** The users who know of a row that is an invitation or a block. */
    private static List<Id128> knowers(Friendship row) {
        return row.link() == Link.FRIENDS
                ? List.of()
                : Stream.of(true, false)
                        .filter(row.link()::isKnownTo)
                        .map(isFirst -> isFirst ? row.first() : row.second())
                        .toList();
    }

    /** The keys of the invitations and blocks that a user knows of. */
    Stream<Key> edgelessOf(Id128 user) {
        return edgeless.getOrDefault(user, Set.of()).stream();
    }

    /** The keys under which the rows that a user knows of can be; an edge does not tell who is first. */
    Stream<Key> keysOf(Id128 user) {
        return Stream.concat(
                edgelessOf(user),
                shownTo(user).stream()
                        .flatMap(edge -> Stream.of(Key.of(user, edge.friend()), Key.of(edge.friend(), user))));
    }

    @Override
    public long memoryBytes() {
        return (entries + toTell.size() + ends.size()) * ENTRY_BYTES + (shown.size() + edgeless.size()) * USER_BYTES;
    }

    @Override
    public Collection<Shown> shownTo(Id128 user) {
        return shown.getOrDefault(user, Map.of()).values();
    }

    @Override
    public Collection<Shown> seenBy(Id128 friend) {
        return shown.getOrDefault(friend, Map.of()).keySet().stream()
                .map(user -> shown.get(user).get(friend))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public Optional<Shown> find(Id128 user, Id128 friend) {
        return Optional.ofNullable(shown.getOrDefault(user, Map.of()).get(friend));
    }

    @Override
    public void whenChanged(BiConsumer<Id128, Id128> newListener) {
        listener = newListener;
    }

    /** Sets the listener that gets each invitation when it begins, and again when it ends. */
    public void whenInvitationChanges(Consumer<Friendship> newListener) {
        invitationListener = newListener;
    }

    /** Returns up to {@code countMax} friendships to copy, oldest change first. */
    public List<Key> toTell(int countMax) {
        return toTell.stream().limit(countMax).toList();
    }

    /** Returns up to {@code countMax} friendships whose deadline has passed. */
    public List<Key> due(Deadlines deadlines, int countMax) {
        return ends.stream()
                .limit(countMax)
                .takeWhile(end -> deadlines.isDue(end.atNanos()))
                .map(End::key)
                .toList();
    }

    private void put(Id128 user, Id128 friend, Precision precision, Friendship friendship) {
        shown.computeIfAbsent(user, missing -> new LinkedHashMap<>())
                .put(
                        friend,
                        new Shown(
                                user,
                                friend,
                                precision,
                                friendship.endNanos(),
                                ownEnds.getOrDefault(Key.of(user, friend), Long.MAX_VALUE)));
    }

    /** Follows the expiries, which a frame may commit before or after their friendship. */
    RecordFollower<Expiries> expiries() {
        return new RecordFollower<>() {
            @Override
            public void leaves(int row, Expiries old) {
                setOwnEnds(old.users(), Expiries.Sides.NONE);
            }

            @Override
            public void enters(int row, Expiries now) {
                setOwnEnds(now.users(), now.sides());
            }

            @Override
            public long memoryBytes() {
                return ownEnds.size() * ENTRY_BYTES;
            }
        };
    }

    private void setOwnEnds(Expiries.Users users, Expiries.Sides sides) {
        setOwnEnd(users.first(), users.second(), sides.until(true, Long.MAX_VALUE));
        setOwnEnd(users.second(), users.first(), sides.until(false, Long.MAX_VALUE));
    }

    private void setOwnEnd(Id128 user, Id128 friend, long nanos) {
        ownEnds.compute(Key.of(user, friend), (key, old) -> nanos == Long.MAX_VALUE ? null : nanos);
        find(user, friend)
                .ifPresent(old ->
                        shown.get(user).put(friend, new Shown(user, friend, old.precision(), old.endNanos(), nanos)));
        listener.accept(user, friend);
    }

    private void remove(Id128 user, Id128 friend) {
        Map<Id128, Shown> friends = shown.get(user);
        if (friends != null) {
            friends.remove(friend);
            if (friends.isEmpty()) {
                shown.remove(user);
            }
        }
    }

    private void tell(Friendship friendship) {
        listener.accept(friendship.first(), friendship.second());
        listener.accept(friendship.second(), friendship.first());
    }
}
