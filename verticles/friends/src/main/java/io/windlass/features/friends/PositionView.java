package io.windlass.features.friends;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.friends.state.Circles;
import io.windlass.features.friends.state.DeletedUser;
import io.windlass.features.friends.state.Precision;
import io.windlass.features.friends.state.Shown;
import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.Outbox;
import io.windlass.kernel.signal.SignalView;
import io.windlass.kernel.spi.locations.Trails;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds the latest locations of a partition's users and fans them out to subscribers.
 *
 * <p>A friend's client receives an update only if its {@link SubscribedArea} contains the old or
 * the new location. Used on the partition's loop.
 */
final class PositionView implements SignalView {

    private static final int DELETIONS_PER_TURN = 1_000;

    /** The longest time for which a subscription waits for locations that are being loaded. */
    private static final long LOADING_NANOS = 500_000_000;

    private final Circles circles;
    private final DeletedUser.Source deletions;
    private final InvitationView invitations;
    private final Trails trails;
    private final PositionExchange exchange;
    private final LocationMemory memory;
    private final long freshNanos;
    private final Listeners listeners = new Listeners();

    /** The latest sighting of each user, in arrival order. */
    private final Map<Id128, Sighting> seen = new LinkedHashMap<>();

    /** Friendships that have changed since the last turn. */
    private final Set<Pair> changed = new LinkedHashSet<>();

    /** The users of {@link #seen} of whom a desk has repeated only the coarse location. */
    private final Set<Id128> coarseOnly = new HashSet<>();

    private final List<Join> unanswered = new ArrayList<>();

    /** The position of the last deletion that has been applied. */
    private long deletedSequence;

    private record Pair(Id128 user, Id128 friend) {}

    private record Join(Listener listener, int round, long deadlineNanos) {}

    /**
     * Creates an empty view.
     *
     * @param trails the store of location history
     * @param exchange the link to an external engine
     * @param freshNanos the time to live of a location
     */
    PositionView(
            Circles circles,
            DeletedUser.Source deletions,
            InvitationView invitations,
            Trails trails,
            PositionExchange exchange,
            LocationMemory memory,
            long freshNanos) {
        this.circles = circles;
        this.deletions = deletions;
        this.invitations = invitations;
        this.trails = trails;
        this.exchange = exchange;
        this.memory = memory;
        this.freshNanos = freshNanos;
        circles.whenChanged(this::changed);
    }

    @Override
    public void take(DeskAddress from, Source signals, long nowNanos, Outbox<DeskAddress> out) {
        while (signals.remaining() > 0) {
            int kind = signals.u8();
            int client = signals.u32();
            switch (kind) {
                case Signal.JOIN -> join(from, client, signals, nowNanos, out);
                case Signal.WATCH -> invitations.watch(from, client, signals.u128(), out);
                case Signal.LEAVE -> {
                    listeners.remove(from, client);
                    invitations.leave(from, client);
                }
                default -> seen(from, client, kind != Signal.REPEATED, signals, nowNanos, out);
            }
        }
    }

    @Override
    public void turn(long nowNanos, Outbox<DeskAddress> out) {
        invitations.turn(out);
        exchange.turn(this::isWanted, (user, sighting) -> told(user, sighting, nowNanos, out));
        changed.forEach(pair -> compare(pair, nowNanos, out));
        changed.clear();
        deletions.deletedAfter(deletedSequence, DELETIONS_PER_TURN).forEach(user -> erase(user, out));
        unanswered.removeIf(
                join -> !listeners.of(join.listener().user()).contains(join.listener()) || answer(join, nowNanos, out));
        Iterator<Map.Entry<Id128, Sighting>> oldest = seen.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Id128, Sighting> next = oldest.next();
            if (isFresh(next.getValue(), nowNanos) && !memory.isExceeded()) {
                break;
            }
            coarseOnly.remove(next.getKey());
            memory.remove(next.getValue());
            oldest.remove();
        }
    }

    private void erase(DeletedUser user, Outbox<DeskAddress> out) {
        deletedSequence = user.sequence();
        Sighting last = seen.get(user.key());
        if (last != null && last.timeNanos() > user.atNanos()) {
            return;
        }
        Optional.ofNullable(seen.remove(user.key())).ifPresent(memory::remove);
        coarseOnly.remove(user.key());
        exchange.erase(user.id());
        // The friendships that other partitions own may not have ended here yet.
        Telling telling =
                new Telling(out, sink -> sink.u8(Signal.HIDDEN).text(user.id().userId()));
        circles.shownTo(user.key())
                .forEach(shown -> listeners.of(shown.friend()).forEach(telling::to));
        telling.end();
    }

    /**
     * Whether a sighting is the user's current location. One of the same time wins if {@code
     * winsTies}.
     */
    private boolean isNews(Id128 user, Sighting sighting, boolean winsTies, long nowNanos) {
        Sighting before = seen.get(user);
        if (before == null) {
            Optional<DeletedUser> deleted = deletions.deleted(user);
            return isFresh(sighting, nowNanos)
                    && (deleted.isEmpty() || deleted.get().atNanos() < sighting.timeNanos());
        }
        return isFresh(sighting, nowNanos)
                && (before.timeNanos() == sighting.timeNanos()
                        ? winsTies || coarseOnly.contains(user)
                        : before.timeNanos() < sighting.timeNanos());
    }

    @Override
    public void forget(DeskAddress desk) {
        listeners.remove(desk);
        invitations.forget(desk);
    }

    @Override
    public void end() {
        circles.whenChanged((user, friend) -> {});
        exchange.end();
        invitations.end();
        seen.values().forEach(memory::remove);
        seen.clear();
    }

    private boolean isWanted(Id128 user) {
        return !listeners.of(user).isEmpty()
                || circles.shownTo(user).stream()
                        .anyMatch(shown -> !listeners.of(shown.friend()).isEmpty());
    }

    private boolean isFresh(Sighting sighting, long nowNanos) {
        return sighting.timeNanos() + freshNanos > nowNanos;
    }

    private void join(DeskAddress desk, int client, Source signals, long nowNanos, Outbox<DeskAddress> out) {
        Id128 user = signals.u128();
        int round = signals.u32();
        Optional<SubscribedArea> reach = round == 0 ? Optional.empty() : Optional.of(SubscribedArea.read(signals));
        Listener listener = new Listener(desk, client, user, reach);
        listeners.put(listener);
        Sighting self = coarseOnly.contains(user) ? null : seen.get(user);
        if (self != null && reach.isEmpty()) {
            tellSelf(listener, self, out);
        } else if (self == null) {
            circles.shownTo(user).stream().findFirst().ifPresent(exchange::want);
        }
        Join join = new Join(listener, round, nowNanos + LOADING_NANOS);
        if (!answer(join, nowNanos, out)) {
            unanswered.add(join);
        }
    }

    /** Sends the friends in the subscribed area; returns false if it waits for their locations. */
    private boolean answer(Join join, long nowNanos, Outbox<DeskAddress> out) {
        Listener listener = join.listener();
        Collection<Shown> friends = circles.seenBy(listener.user());
        friends.forEach(exchange::want);
        if (nowNanos < join.deadlineNanos()
                && (exchange.isLoading(listener.user())
                        || friends.stream().anyMatch(shown -> exchange.isLoading(shown.user())))) {
            return false;
        }
        Sink sink =
                out.to(listener.desk()).u8(Signal.CIRCLE).u32(listener.client()).u32(join.round());
        int countAt = sink.length();
        sink.u32(0);
        int count = 0;
        for (Shown shown : friends) {
            Optional<Sighting> sighting = visible(shown, nowNanos);
            if (sighting.isPresent() && listener.hears(sighting.get().place())) {
                sighting.get().write(sink);
                count++;
            }
        }
        sink.u32At(countAt, count);
        return true;
    }

    /** The user's location as the friend may see it; empty if unknown, expired or hidden. */
    private Optional<Sighting> visible(Shown shown, long nowNanos) {
        Sighting sighting = seen.get(shown.user());
        boolean isKnown = shown.precision() == Precision.COARSE || !coarseOnly.contains(shown.user());
        return sighting != null && isKnown && isFresh(sighting, nowNanos) && shown.isOpen(nowNanos)
                ? Optional.of(shown.of(sighting))
                : Optional.empty();
    }

    private void seen(
            DeskAddress desk, int client, boolean isKept, Source signals, long nowNanos, Outbox<DeskAddress> out) {
        Id128 user = signals.u128();
        int tenant = signals.u32();
        Sighting sighting = Sighting.read(signals);
        int accuracyMetres = signals.u16();
        Trails.Thing thing = new Trails.Thing(user, tenant, sighting.user());
        Trails.Location step =
                new Trails.Location(sighting.timeNanos(), sighting.place().packed(), accuracyMetres);
        if (isKept && !deletions.isErased(user, sighting.timeNanos())) {
            trails.add(thing, step);
        }
        // A device may send old locations that it buffered while offline.
        if (!isNews(user, sighting, isKept, nowNanos)) {
            return;
        }
        if (!isKept && client == 0 && sighting.equals(sighting.coarse())) {
            if (seen.putIfAbsent(user, sighting) == null) {
                coarseOnly.add(user);
                memory.add(sighting);
            }
            return;
        }
        exchange.tell(thing, step, sighting.timeNanos() + freshNanos);
        place(user, sighting, nowNanos, out);
        for (Listener own : listeners.of(user)) {
            if (own.client() != client || !own.desk().equals(desk)) {
                tellSelf(own, sighting, out);
            }
        }
    }

    /** Applies a location from the external engine, unless it is already known or stale. */
    private void told(Id128 user, Sighting sighting, long nowNanos, Outbox<DeskAddress> out) {
        if (isNews(user, sighting, false, nowNanos)) {
            place(user, sighting, nowNanos, out);
            listeners.of(user).forEach(own -> tellSelf(own, sighting, out));
        }
    }

    private void place(Id128 user, Sighting sighting, long nowNanos, Outbox<DeskAddress> out) {
        // Remove first, so that the entry moves to the end of the insertion order.
        Sighting before = seen.remove(user);
        seen.put(user, sighting);
        if (before == null) {
            memory.add(sighting);
        }
        coarseOnly.remove(user);
        tellFriends(user, new Move(before == null ? sighting : before, sighting), nowNanos, out);
    }

    private void tellFriends(Id128 user, Move move, long nowNanos, Outbox<DeskAddress> out) {
        Collection<Shown> all = circles.shownTo(user);
        boolean hasCoarse = tell(all, Precision.EXACT, move, nowNanos, out);
        if (hasCoarse) {
            Move coarse = new Move(move.before().coarse(), move.after().coarse());
            tell(all, Precision.COARSE, coarse, nowNanos, out);
        }
    }

    /** Notifies the friends with {@code precision}; returns true if any friend has another one. */
    private boolean tell(
            Collection<Shown> all, Precision precision, Move move, long nowNanos, Outbox<DeskAddress> out) {
        Telling telling = new Telling(out, sink -> write(move.after(), sink));
        boolean hasOthers = false;
        for (Shown shown : all) {
            if (shown.precision() != precision) {
                hasOthers = true;
            } else if (shown.isOpen(nowNanos)) {
                for (Listener listener : listeners.of(shown.friend())) {
                    if (move.isHeard(listener)) {
                        telling.to(listener);
                    }
                }
            }
        }
        telling.end();
        return hasOthers;
    }

    /** Two consecutive sightings of a user. */
    private record Move(Sighting before, Sighting after) {
        boolean isHeard(Listener listener) {
            return listener.hears(after.place()) || listener.hears(before.place());
        }
    }

    private static void write(Sighting sighting, Sink sink) {
        sighting.write(sink.u8(Signal.SEEN));
    }

    private static void tellSelf(Listener listener, Sighting self, Outbox<DeskAddress> out) {
        self.write(out.to(listener.desk()).u8(Signal.SELF).u32(listener.client()));
    }

    private void changed(Id128 user, Id128 friend) {
        if (!listeners.of(friend).isEmpty()) {
            changed.add(new Pair(user, friend));
        }
    }

    /**
     * After a friendship changes, sends the user's location to the friend's clients or hides it.
     */
    private void compare(Pair pair, long nowNanos, Outbox<DeskAddress> out) {
        Optional<Shown> shown = circles.find(pair.user(), pair.friend());
        shown.ifPresent(exchange::want);
        Sighting sighting = seen.get(pair.user());
        if (sighting == null) {
            return;
        }
        Optional<Sighting> visible = shown.flatMap(one -> visible(one, nowNanos));
        Telling telling = visible.isPresent()
                ? new Telling(out, sink -> write(visible.get(), sink))
                : new Telling(out, sink -> sink.u8(Signal.HIDDEN).text(sighting.user()));
        listeners.of(pair.friend()).forEach(telling::to);
        telling.end();
    }
}
