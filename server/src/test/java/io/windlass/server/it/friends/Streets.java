package io.windlass.server.it.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Client;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A model of users who walk on a street grid. Each user must see exactly the friends who are
 * visible and within five miles, at their newest location.
 */
final class Streets {
    private static final double RADIUS_METRES = 5 * 1_609.344;
    private static final double EARTH_METRES = 6_372_797.560856;
    private static final double BLOCK_DEGREES = 0.013;
    private static final int BLOCKS = 14;

    /** The tolerance for the rounding of distances. */
    private static final double ROUNDING_METRES = 0.2;

    private final Random random;
    private final Map<String, Walker> walkers = new TreeMap<>();

    /** The friends of each user, and whether the user is visible to them. */
    private final Map<String, Map<String, Boolean>> friends = new HashMap<>();

    /** One user, with all its places, the newest first, and the friends that its phone shows. */
    private static final class Walker {
        private final Deque<Place> places = new ArrayDeque<>();
        private final Map<String, Place> seen = new TreeMap<>();
        private LivePhone phone;
        private int column;
        private int row;

        private Place place() {
            return places.getFirst();
        }
    }

    private record Place(double latitude, double longitude) {
        double metresTo(Place other) {
            double one = Math.toRadians(latitude);
            double two = Math.toRadians(other.latitude);
            double height = Math.sin((two - one) / 2);
            double aside = Math.sin(Math.toRadians(other.longitude - longitude) / 2);
            double haversine = height * height + Math.cos(one) * Math.cos(two) * aside * aside;
            return 2 * EARTH_METRES * Math.asin(Math.sqrt(haversine));
        }
    }

    Streets(int users, long seed) {
        random = new Random(seed);
        for (int i = 0; i < users; i++) {
            Walker walker = new Walker();
            walker.column = random.nextInt(BLOCKS);
            walker.row = random.nextInt(BLOCKS);
            walkers.put("walker-" + i, walker);
        }
    }

    /** Makes friends of half of all pairs; one in six of them hides from the other. */
    void befriend(Client node) {
        List<String> names = new ArrayList<>(walkers.keySet());
        names.forEach(name -> friends.put(name, new HashMap<>()));
        for (String one : names) {
            for (String other : names.subList(names.indexOf(one) + 1, names.size())) {
                if (random.nextBoolean()) {
                    boolean isOpen = random.nextInt(6) > 0;
                    String precision = isOpen ? "exact" : "off";
                    node.put("/v1/users/" + one + "/friends/" + other, "{\"precision\":\"" + precision + "\"}")
                            .expect(201);
                    friends.get(one).put(other, isOpen);
                    friends.get(other).put(one, true);
                }
            }
        }
    }

    /** Connects or reconnects the phones of some users to {@code node}. */
    void connect(Client node, int remainder, int of) {
        int number = 0;
        for (Map.Entry<String, Walker> entry : walkers.entrySet()) {
            if (number % of == remainder) {
                entry.getValue().seen.clear();
                entry.getValue().phone = LivePhone.of(node, entry.getKey());
            }
            number++;
        }
    }

    /** Every user walks a block and reports it; then each phone must agree with the model. */
    void walk(int rounds) throws InterruptedException {
        for (int round = 0; round < rounds; round++) {
            walkers.values().forEach(this::step);
            for (String name : walkers.keySet()) {
                Walker walker = walkers.get(name);
                while (!walker.seen.equals(expected(name))) {
                    hear(name, walker, walker.phone.next());
                }
            }
        }
    }

    private void step(Walker walker) {
        boolean isAcross = random.nextBoolean();
        int step = random.nextBoolean() ? 1 : BLOCKS - 1;
        walker.column = (walker.column + (isAcross ? step : 0)) % BLOCKS;
        walker.row = (walker.row + (isAcross ? 0 : step)) % BLOCKS;
        String latitude = String.format(Locale.ROOT, "%.3f", 37.4 + walker.row * BLOCK_DEGREES);
        String longitude = String.format(Locale.ROOT, "%.3f", 127 + walker.column * BLOCK_DEGREES);
        walker.places.addFirst(new Place(Double.parseDouble(latitude), Double.parseDouble(longitude)));
        walker.phone.moveTo(walker.place().latitude, walker.place().longitude);
    }

    private Map<String, Place> expected(String name) {
        Map<String, Place> expected = new TreeMap<>();
        for (String friend : friends.get(name).keySet()) {
            Place place = walkers.get(friend).place();
            double metres = place.metresTo(walkers.get(name).place());
            if (friends.get(friend).get(name) && metres <= RADIUS_METRES) {
                expected.put(friend, place);
            }
        }
        return expected;
    }

    private void hear(String name, Walker walker, JsonNode message) {
        switch (message.path("op").asText()) {
            case "snapshot" -> message.get("friends").forEach(one -> show(name, walker, one));
            case "moved" -> show(name, walker, message);
            default -> {
                assertEquals("left", message.path("op").asText(), message.toString());
                walker.seen.remove(message.get("user").asText());
            }
        }
    }

    /**
     * Checks that a shown location and its distance match places where friend and user have been.
     */
    private void show(String name, Walker walker, JsonNode friend) {
        String user = friend.get("user").asText();
        assertTrue(friends.get(name).containsKey(user), friend + " was told to " + name);
        assertTrue(friends.get(user).get(name), friend + " was told to " + name);
        Place place = new Place(
                friend.get("latitude").asDouble(), friend.get("longitude").asDouble());
        assertTrue(walkers.get(user).places.contains(place), friend + " was never there");
        double metres = friend.get("distance_m").asDouble();
        assertTrue(metres <= RADIUS_METRES, friend + " is too far for " + name);
        assertTrue(
                walker.places.stream().anyMatch(own -> Math.abs(own.metresTo(place) - metres) < ROUNDING_METRES),
                friend + " has a wrong distance from " + walker.places);
        walker.seen.put(user, place);
    }
}
