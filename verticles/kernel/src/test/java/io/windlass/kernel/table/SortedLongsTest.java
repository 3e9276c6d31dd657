package io.windlass.kernel.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SortedLongsTest {
    @Test
    void itAnswersLikeATreeSetWhileItGrowsAndShrinks() {
        Random random = new Random(1);
        SortedLongs set = new SortedLongs();
        TreeSet<Long> model = new TreeSet<>();
        for (int step = 0; step < 60_000; step++) {
            long value = random.nextInt(5_000);
            assertEquals(Objects.requireNonNullElse(model.ceiling(value), SortedLongs.NONE), set.ceiling(value));
            assertEquals(Objects.requireNonNullElse(model.lower(value), SortedLongs.NONE), set.lower(value));
            boolean grows = step / 5_000 % 2 == 0;
            if (grows && model.add(value)) {
                set.add(value);
            } else if (!model.isEmpty()) {
                long gone = Objects.requireNonNullElse(model.ceiling(value), model.first());
                model.remove(gone);
                set.remove(gone);
            }
        }
    }
}
