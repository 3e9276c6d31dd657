package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.friends.state.Precision;
import io.windlass.features.friends.state.Shown;
import io.windlass.features.friends.state.Sighting;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.DeskLines;
import io.windlass.kernel.signal.ViewLines;
import io.windlass.kernel.spi.locations.Positions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Views and desks on one thread, with signals between them that may be lost. */
final class Town {
    private static final Coordinates CENTRE = Coordinates.ofDegrees(37.5, 127);

    /** Metres to units of latitude. */
    private static final double UNITS = 180 * 1e7 / (Math.PI * 6_372_797.56);

    static final int RESERVE_BYTES = 4_000;

    final List<KnownCircles> circles = new ArrayList<>();
    final List<LiveDesk> desks = new ArrayList<>();
    BooleanSupplier isLost = () -> false;
    final Set<Integer> leaderless = new HashSet<>();
    long nowNanos = TimeUnit.DAYS.toNanos(20_000);

    final PartMemory memory = new PartMemory(
            new MemoryPool("all", 1 << 30).part("live", RESERVE_BYTES, 1 << 30), new MemoryPool("data", 1 << 30));

    private final LocationMemory locations = new LocationMemory(memory);
    private final List<ViewLines> views = new ArrayList<>();
    private final List<DeskLines> lines = new ArrayList<>();
    private final Queue<Runnable> onTheWay = new ArrayDeque<>();
    private final LiveRules rules;
    private final Positions positions;
    private final Map<Id128, UserId> users = new HashMap<>();

    /** The history. */
    final KeptTrails trails = new KeptTrails();

    Town(int partitions, int desks, LiveRules rules) {
        this(partitions, desks, rules, Positions.NONE);
    }

    /** Creates a town whose locations are kept in an external store. */
    Town(int partitions, int desks, LiveRules rules, Positions positions) {
        this.rules = rules;
        this.positions = positions;
        for (int i = 0; i < partitions; i++) {
            circles.add(new KnownCircles());
            views.add(view(i));
        }
        for (int i = 0; i < desks; i++) {
            addDesk(i);
        }
    }

    private void addDesk(int number) {
        DeskAddress address = new DeskAddress("node", number, 7);
        lines.add(new DeskLines(
                circles.size(),
                1,
                (partition, batch) -> {
                    if (!leaderless.contains(partition)) {
                        send(() -> views.get(partition).take(address, batch, nowNanos));
                    }
                },
                out -> {
                    LiveDesk desk = new LiveDesk(circles.size(), () -> 0, rules, out);
                    desks.add(desk);
                    return desk;
                }));
    }

    private ViewLines view(int partition) {
        PositionExchange exchange = new PositionExchange(
                positions,
                shown -> Optional.of(users.get(shown.user())).filter(user -> home(user.userId()) == partition));
        FriendsFeature feature = new FriendsFeature();
        InvitationView invitations =
                new InvitationView(feature.state(new LiveRun<>(feature).tables().committed()));
        PositionView view = new PositionView(
                circles.get(partition),
                circles.get(partition),
                invitations,
                trails,
                exchange,
                locations,
                rules.inactiveNanos());
        return new ViewLines(
                view, (desk, batch) -> send(() -> lines.get(desk.number()).take(partition, batch, nowNanos)));
    }

    private void send(Runnable message) {
        if (!isLost.getAsBoolean()) {
            onTheWay.add(message);
        }
    }

    /** Another node leads a partition: what signals have told is lost. */
    void failOver(int partition) {
        views.get(partition).end();
        views.set(partition, view(partition));
    }

    /** Time passes, and whatever is on the way arrives. */
    void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            nowNanos += TimeUnit.MILLISECONDS.toNanos(100);
            lines.forEach(line -> line.turn(nowNanos));
            views.forEach(view -> view.turn(nowNanos));
            settle();
        }
    }

    private void settle() {
        boolean hasMore;
        do {
            while (!onTheWay.isEmpty()) {
                onTheWay.remove().run();
            }
            views.forEach(ViewLines::flush);
            hasMore = false;
            for (DeskLines line : lines) {
                hasMore |= line.flush(nowNanos);
            }
        } while (hasMore || !onTheWay.isEmpty());
    }

    /** The view that one user has of another, wherever that is. */
    Optional<Sighting> visible(Sighting sighting, String friend) {
        return circles.get(home(sighting.user()))
                .find(key(sighting.user()), key(friend))
                .filter(shown -> shown.isOpen(nowNanos))
                .filter(shown -> sighting.timeNanos() + rules.inactiveNanos() > nowNanos)
                .map(shown -> shown.of(sighting));
    }

    /** One user is shown to another. */
    void show(String user, String friend, Precision precision) {
        users.put(key(user), new UserId(0, user));
        circles.get(home(user)).put(new Shown(key(user), key(friend), precision, Long.MAX_VALUE, Long.MAX_VALUE));
    }

    /** One user is not shown to another any more. */
    void hide(String user, String friend) {
        circles.get(home(user)).remove(key(user), key(friend));
    }

    void delete(String user) {
        circles.get(home(user)).delete(new UserId(0, user), nowNanos);
    }

    /** Two users are friends. */
    void befriend(String one, String other) {
        show(one, other, Precision.EXACT);
        show(other, one, Precision.EXACT);
    }

    /** A current location, in metres north and east of the town hall. */
    Sighting at(String user, double north, double east) {
        int longitude = (int) (east * UNITS / Math.cos(Math.toRadians(CENTRE.latitude())));
        return new Sighting(
                user,
                new Coordinates(CENTRE.latitudeUnits() + (int) (north * UNITS), CENTRE.longitudeUnits() + longitude),
                nowNanos);
    }

    /** A place, and from there as far as another one is from a third. */
    static Sighting sum(Sighting place, Sighting to, Sighting from) {
        Coordinates step = to.place();
        Coordinates origin = from.place();
        return new Sighting(
                place.user(),
                new Coordinates(
                        place.place().latitudeUnits() + step.latitudeUnits() - origin.latitudeUnits(),
                        place.place().longitudeUnits() + step.longitudeUnits() - origin.longitudeUnits()),
                to.timeNanos());
    }

    int home(String user) {
        return Slots.partitionIndex(Slots.of(0, user), circles.size());
    }

    private static Id128 key(String user) {
        return Hashes.ofTenantText(0, user);
    }
}
