package io.windlass.base.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RankTreeTest {
    private static final int MEMBERS = 6_000;
    private static final int STEPS = 30_000;

    /** Groups of this many members share a rank. */
    private static final int LEVEL = 10;

    private final RankTree tree = new RankTree(new ByNumber());

    /** The entries that the tree should hold, in a plain list. */
    private final List<Entry> model = new ArrayList<>();

    private record Entry(long score, int member) {
        private static final Comparator<Entry> BEST_FIRST =
                Comparator.comparingLong(Entry::score).reversed().thenComparingInt(Entry::member);

        private boolean isLevel(Entry other) {
            return score == other.score && member / LEVEL == other.member / LEVEL;
        }
    }

    @Seeds(12)
    void membersStandLikeInASortedList(long seed) {
        Random random = new Random(seed);
        long scores = List.of(1L, 20L, 3_000L, 1L << 38, Long.MAX_VALUE).get(random.nextInt(5));
        Long[] now = new Long[MEMBERS];
        for (int step = 0; step < STEPS; step++) {
            int member = random.nextInt(MEMBERS);
            // Towards the end most members leave, so that blocks merge.
            boolean leaves = random.nextInt(STEPS) < step;
            if (now[member] != null) {
                tree.remove(now[member], member);
                now[member] = null;
            }
            if (!leaves) {
                now[member] = random.nextLong(-scores, scores);
                tree.touch(now[member]);
                tree.add(now[member], member);
            }
            if (step % (STEPS / 10) == 0) {
                compare(now, random);
            }
        }
        compare(now, random);
        for (int member = 0; member < MEMBERS; member++) {
            if (now[member] != null) {
                tree.remove(now[member], member);
            }
        }
        assertEquals(new RankTree(new ByNumber()).memoryBytes(), tree.memoryBytes());
    }

    @Test
    void takesTenToTwelveBytesForAMember() {
        for (int member = 0; member < 100_000; member++) {
            tree.add((member * 7_919L) % 100_003, member);
        }
        assertEquals(11.0, tree.memoryBytes() / 100_000.0, 1.5);
    }

    @Test
    void anEmptyTreeHasNoPlaces() {
        assertEquals(0, tree.size());
        tree.read(0, 10, (place, score, member) -> assertEquals(-1, place));
    }

    @Test
    void aMemberWithAnotherScoreHasNoPlaceToLeave() {
        tree.add(5, 1);
        assertThrows(Invariant.class, () -> tree.remove(6, 1));
    }

    private static final class ByNumber implements RankTree.Order {
        @Override
        public boolean isBefore(int member, int other) {
            return member < other;
        }

        @Override
        public boolean isLevel(int member, int other) {
            return member / LEVEL == other / LEVEL;
        }
    }

    private void compare(Long[] now, Random random) {
        model.clear();
        for (int member = 0; member < now.length; member++) {
            if (now[member] != null) {
                model.add(new Entry(now[member], member));
            }
        }
        model.sort(Entry.BEST_FIRST);
        List<Entry> all = new ArrayList<>();
        tree.read(0, MEMBERS, (place, score, member) -> all.add(new Entry(score, member)));
        assertEquals(model, all);
        assertEquals(model.size(), tree.size());
        for (int i = 0; i < Math.min(50, model.size()); i++) {
            int place = random.nextInt(model.size());
            Entry entry = model.get(place);
            assertEquals(place, tree.place(entry.score(), entry.member()));
            assertEquals(entry.member(), tree.memberAt(place));
            long above = model.stream()
                    .filter(other -> other.score() > entry.score())
                    .count();
            assertEquals(above, tree.above(entry.score()));
            int level = place;
            while (level > 0 && entry.isLevel(model.get(level - 1))) {
                level--;
            }
            assertEquals(level, tree.levelPlace(entry.score(), entry.member()));
            List<Entry> some = new ArrayList<>();
            tree.read(place, 3, (at, score, member) -> some.add(new Entry(score, member)));
            assertEquals(model.subList(place, Math.min(place + 3, model.size())), some);
        }
    }
}
