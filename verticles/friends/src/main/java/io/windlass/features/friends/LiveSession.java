package io.windlass.features.friends;

import io.windlass.base.geo.Centre;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Id128;
import io.windlass.features.friends.state.Sighting;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.signal.LiveClient;
import io.windlass.kernel.signal.SharedMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * One client and the friends near it.
 *
 * <p>Updates are coalesced: at most one message per friend is pending, so a slow or throttled
 * client gets only the latest state. Used on the client's event loop.
 */
final class LiveSession {
    /** Stands for no deadline. */
    static final long NEVER = Long.MAX_VALUE;

    /** The longest wait for partitions, which may lack a leader, before the snapshot is sent. */
    private static final long AWAIT_NANOS = 1_000_000_000;

    private static final Coordinates NOWHERE = new Coordinates(0, 0);

    private final int number;
    private final User user;
    private final LiveClient client;
    private final Map<String, NearFriend> friends = new HashMap<>();
    private final List<NearFriend> changed = new ArrayList<>();

    /** The partitions whose replies the initial snapshot is waiting for. */
    private final BitSet awaited = new BitSet();

    private double radiusMetres;
    private Optional<Sighting> self = Optional.empty();

    /** The user's last location, from which distances are measured. */
    private Centre here = new Centre(NOWHERE);

    private Optional<SubscribedArea> reach = Optional.empty();
    private Optional<InvitationNews> invitations = Optional.empty();
    private int round;
    private boolean hasSnapshot;
    private long snapshotNanos;
    private long pushedNanos;
    private long checkNanos = NEVER;
    private boolean isQueued;
    private boolean isWaiting;

    /**
     * The user of a session.
     *
     * @param tenant the owning tenant
     * @param name the user's id
     * @param key a hash of tenant and id
     * @param homes gives the index of the user's partition for a number of partitions
     */
    record User(int tenant, String name, Id128 key, IntUnaryOperator homes) {
        /** The index of the user's partition. */
        int home(int partitions) {
            return homes.applyAsInt(partitions);
        }
    }

    LiveSession(int number, User user, double radiusMetres, LiveClient client) {
        this.number = number;
        this.user = user;
        this.radiusMetres = radiusMetres;
        this.client = client;
    }

    int number() {
        return number;
    }

    User user() {
        return user;
    }

    /** Empty unless the session follows its user's invitations. */
    Optional<InvitationNews> invitations() {
        return invitations;
    }

    void followInvitations() {
        invitations = Optional.of(new InvitationNews(client));
    }

    /** The user's last sighting. */
    Optional<Sighting> self() {
        return self;
    }

    /** The subscribed area; empty while the user's location is unknown. */
    Optional<SubscribedArea> reach() {
        return reach;
    }

    /** The generation of the subscription, incremented for each new {@link SubscribedArea}. */
    int round() {
        return round;
    }

    /** Whether this session is subscribed at {@code partition}. */
    boolean isKnownTo(int partition, int partitions) {
        return reach.isPresent() || partition == user.home(partitions);
    }

    /** The group has so many partitions now, and each of them is joined anew. */
    void split(int partitions, int wholeFrom) {
        awaited.clear();
        friends.values()
                .forEach(friend ->
                        friend.partition(new UserId(user.tenant(), friend.name()).home(partitions, wholeFrom)));
    }

    /** Whether {@code sighting} is at least as recent as the user's last one. */
    boolean isNews(Sighting sighting) {
        return self.isEmpty() || self.get().timeNanos() <= sighting.timeNanos();
    }

    /** Moves the user; returns true if the session must resubscribe. */
    boolean moveTo(Sighting sighting) {
        self = Optional.of(sighting);
        here = new Centre(sighting.place());
        friends.values().forEach(this::compare);
        return look();
    }

    /** Sets the radius; returns true if the session must resubscribe. */
    boolean widen(double metres) {
        radiusMetres = metres;
        reach = Optional.empty();
        if (self.isEmpty()) {
            return false;
        }
        friends.values().forEach(this::compare);
        return look();
    }

    private boolean look() {
        Coordinates place = self.orElseThrow().place();
        if (reach.isPresent() && reach.get().covers(place, radiusMetres)) {
            return false;
        }
        reach = Optional.of(SubscribedArea.of(place, radiusMetres));
        round++;
        return true;
    }

    /** Makes the initial snapshot, if it is still unsent, wait for {@code partition}. */
    void await(int partition) {
        if (!hasSnapshot && reach.isPresent()) {
            awaited.set(partition);
        }
    }

    /**
     * Records a friend's location, unless it is the known one: a partition repeats locations when a
     * friendship, a subscription or its leader changes. {@code message} is shared with other
     * sessions.
     */
    void seen(int partition, Sighting sighting, SharedMessage message) {
        NearFriend friend = friends.get(sighting.user());
        if (friend == null) {
            friend = new NearFriend(partition, sighting, message);
            friends.put(friend.name(), friend);
        } else if (friend.isGone() || !friend.sighting().equals(sighting)) {
            friend.seen(sighting, message);
        } else {
            return;
        }
        change(friend);
    }

    /** The last locations that {@code partition} has sent of the friends who are not gone. */
    Stream<Sighting> friendsIn(int partition) {
        return friends.values().stream()
                .filter(friend -> friend.partition() == partition && !friend.isGone())
                .map(NearFriend::sighting);
    }

    /** Marks a friend as gone; ignores unknown friends. */
    void gone(String name, NearFriend.Reason reason) {
        NearFriend friend = friends.get(name);
        if (friend != null && !friend.isGone()) {
            friend.gone(reason);
            change(friend);
        }
    }

    /**
     * Completes a partition's reply to a subscription: its friends that are missing from {@code
     * names} are out of range. Replies to earlier rounds are ignored.
     */
    void complete(int partition, int ofRound, Set<String> names) {
        if (ofRound != round) {
            return;
        }
        awaited.clear(partition);
        for (NearFriend friend : friends.values()) {
            if (friend.partition() == partition && !names.contains(friend.name())) {
                gone(friend.name(), NearFriend.Reason.FAR);
            }
        }
    }

    /**
     * Requests an inactivity check by {@code atNanos}; returns false if one is already scheduled by
     * then.
     */
    boolean checkBy(long atNanos) {
        boolean isEarlier = atNanos < checkNanos;
        checkNanos = Math.min(checkNanos, atNanos);
        return isEarlier;
    }

    /**
     * Marks friends not seen after {@code lastNanos} as inactive.
     *
     * @return the oldest sighting time of the remaining friends, or {@link #NEVER} if none remain
     */
    long expire(long lastNanos) {
        checkNanos = NEVER;
        long first = NEVER;
        for (NearFriend friend : friends.values()) {
            long seenNanos = friend.sighting().timeNanos();
            if (seenNanos <= lastNanos) {
                gone(friend.name(), NearFriend.Reason.INACTIVE);
            } else if (!friend.isGone()) {
                first = Math.min(first, seenNanos);
            }
        }
        return first;
    }

    /** Whether a snapshot or an update is pending. */
    boolean hasNews() {
        return self.isPresent() && (!hasSnapshot || !changed.isEmpty());
    }

    /** Whether pending messages should be pushed now. */
    boolean isDue(long nowNanos, long pauseNanos) {
        if (!hasNews() || !client.isReady()) {
            return false;
        }
        if (hasSnapshot) {
            return nowNanos - pushedNanos >= pauseNanos;
        }
        if (snapshotNanos == 0) {
            snapshotNanos = nowNanos + AWAIT_NANOS;
        }
        return awaited.isEmpty() || nowNanos >= snapshotNanos;
    }

    /** Whether a partition has not replied to the subscription yet. */
    boolean isAwaiting() {
        return !awaited.isEmpty();
    }

    /** Reports that no leader has confirmed a location, unless the client has stopped reading. */
    void tellLost(Sighting own) {
        if (client.isReady()) {
            client.send(FriendMessages.lost(own));
            client.flush();
        }
    }

    /** Discards pending messages after the client has disconnected. */
    void end() {
        invitations = Optional.empty();
        self = Optional.empty();
        changed.clear();
    }

    /** Marks the session as queued for the next flush; returns false if it already was. */
    boolean enterQueue() {
        boolean isNew = !isQueued;
        isQueued = true;
        return isNew;
    }

    /** Clears the mark set by {@link #enterQueue}. */
    void leaveQueue() {
        isQueued = false;
    }

    /** Marks the session as waiting for the next turn; returns false if it already was. */
    boolean beginToWait() {
        boolean isNew = !isWaiting;
        isWaiting = true;
        return isNew;
    }

    /** Clears the mark set by {@link #beginToWait}. */
    void endToWait() {
        isWaiting = false;
    }

    /** Sends the initial snapshot or the pending updates. */
    void push(long nowNanos) {
        pushedNanos = nowNanos;
        if (hasSnapshot) {
            changed.forEach(this::tell);
        } else {
            hasSnapshot = true;
            client.send(new FriendMessages.Snapshot(snapshot()));
        }
        changed.clear();
        client.flush();
    }

    private List<FriendMessages.Near> snapshot() {
        List<FriendMessages.Near> near = new ArrayList<>();
        for (NearFriend friend : new TreeMap<>(friends).values()) {
            friend.settled();
            double metres = metresTo(friend);
            if (isNear(friend, metres)) {
                friend.shown(true);
                near.add(new FriendMessages.Near(friend.sighting(), tenths(metres)));
            } else {
                forgetIfGone(friend);
            }
        }
        return near;
    }

    private void tell(NearFriend friend) {
        friend.settled();
        double metres = metresTo(friend);
        if (isNear(friend, metres)) {
            friend.shown(true);
            client.send(friend.message(), FriendMessages.DISTANCE, tenths(metres));
            return;
        }
        if (friend.isShown()) {
            friend.shown(false);
            NearFriend.Reason reason = friend.isGone() ? friend.reason() : NearFriend.Reason.FAR;
            client.send(FriendMessages.left(friend.name(), reason));
        }
        forgetIfGone(friend);
    }

    /** Drops a friend who is gone or outside the subscribed area. Not needed for nearby friends. */
    private void forgetIfGone(NearFriend friend) {
        boolean isOutside =
                reach.isPresent() && !reach.get().has(friend.sighting().place());
        if (friend.isGone() || isOutside) {
            friends.remove(friend.name());
        }
    }

    private boolean isNear(NearFriend friend, double metres) {
        return !friend.isGone() && metres <= radiusMetres;
    }

    private double metresTo(NearFriend friend) {
        return here.metresTo(friend.sighting().place());
    }

    private static long tenths(double metres) {
        return Math.round(metres * 10);
    }

    /**
     * Queues an update if a change of centre or radius has moved the friend into or out of range.
     */
    private void compare(NearFriend friend) {
        if (isNear(friend, metresTo(friend)) != friend.isShown()) {
            change(friend);
        }
    }

    private void change(NearFriend friend) {
        if (friend.change()) {
            changed.add(friend);
        }
    }
}
