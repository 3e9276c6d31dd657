package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.friends.state.Precision;
import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;

/**
 * Many users walk through a town, befriend each other and hide, while signals are lost and leaders
 * change. Whenever it is quiet, each client must show exactly the nearby friends that a brute-force
 * comparison finds.
 */
@Tag("slow")
class WalkersTest {
    private static final List<Precision> PRECISIONS = List.of(Precision.values());
    private static final int ROUNDS = 12;
    private static final int STEPS = 60;
    private static final int TOWN_METRES = 6_000;

    private static final class Walker {
        private final Phone phone = new Phone();
        private final String name;
        private final int desk;
        private LiveSession session;
        private Sighting place;
        private double radius;

        Walker(String name, int desk, double radius) {
            this.name = name;
            this.desk = desk;
            this.radius = radius;
        }
    }

    @Seeds(15)
    void everyScreenShowsTheFriendsWhoAreNear(long seed) {
        new Walk(seed).run();
    }

    private static final class Walk {
        private final long seed;
        private final Random random;
        private final Town town;
        private final List<Walker> walkers = new ArrayList<>();
        private double loss;

        Walk(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.town = new Town(1 + random.nextInt(4), 1 + random.nextInt(3), LiveRules.USUAL);
            this.town.isLost = () -> random.nextDouble() < loss;
            for (int i = 0; i < 12; i++) {
                int desk = random.nextInt(town.desks.size());
                Walker walker = new Walker("w" + i, desk, 500 + random.nextInt(3_000));
                walkers.add(walker);
                open(walker);
            }
        }

        void run() {
            for (int round = 0; round < ROUNDS; round++) {
                loss = random.nextInt(3) == 0 ? 0.2 : 0;
                for (int step = 0; step < STEPS; step++) {
                    step();
                }
                loss = 0;
                walkers.forEach(walker -> walker.phone.isReady = true);
                town.pass(3_000);
                walkers.forEach(this::check);
            }
        }

        private void step() {
            Walker walker = any();
            String other = other(walker).name;
            switch (random.nextInt(24)) {
                case 0 -> town.befriend(walker.name, other);
                case 1 -> town.hide(walker.name, other);
                case 2 -> town.show(walker.name, other, PRECISIONS.get(random.nextInt(3)));
                case 3 -> town.failOver(random.nextInt(town.circles.size()));
                case 4 -> walker.phone.isReady = random.nextBoolean();
                case 5 -> widen(walker);
                case 6 -> town.pass(TimeUnit.MINUTES.toMillis(random.nextInt(8)));
                case 7 -> reopen(walker);
                default -> move(walker);
            }
            if (random.nextBoolean()) {
                town.pass(100);
            }
        }

        private Walker any() {
            return walkers.get(random.nextInt(walkers.size()));
        }

        private Walker other(Walker walker) {
            Walker other = any();
            return other == walker ? other(walker) : other;
        }

        private void open(Walker walker) {
            walker.session = town.desks.get(walker.desk).open(0, walker.name, walker.radius, walker.phone);
        }

        private void reopen(Walker walker) {
            town.desks.get(walker.desk).close(walker.session);
            walker.phone.screen.clear();
            open(walker);
            if (walker.place != null) {
                town.desks.get(walker.desk).moved(walker.session, walker.place, 5);
            }
        }

        private void widen(Walker walker) {
            walker.radius = 500 + random.nextInt(3_000);
            town.desks.get(walker.desk).widen(walker.session, walker.radius);
        }

        private void move(Walker walker) {
            boolean jumps = walker.place == null || random.nextInt(5) == 0;
            int metres = jumps ? TOWN_METRES : 200;
            Sighting from = jumps ? town.at(walker.name, 0, 0) : walker.place;
            Sighting step = town.at(walker.name, random.nextInt(metres), random.nextInt(metres));
            Sighting origin = town.at(walker.name, metres / 2.0, metres / 2.0);
            walker.place = Town.sum(from, step, origin);
            town.desks.get(walker.desk).moved(walker.session, walker.place, 5);
        }

        private void check(Walker walker) {
            Set<String> near = new TreeSet<>();
            for (Walker other : walkers) {
                if (walker.place != null && other.place != null) {
                    town.visible(other.place, walker.name)
                            .filter(seen -> isNear(walker, seen))
                            .ifPresent(seen -> near.add(seen.user()));
                }
            }
            assertEquals(near, walker.phone.screen.keySet(), () -> walker.name + " of " + seed);
        }

        private static boolean isNear(Walker walker, Sighting seen) {
            return walker.place.place().metresTo(seen.place()) <= walker.radius;
        }
    }
}
