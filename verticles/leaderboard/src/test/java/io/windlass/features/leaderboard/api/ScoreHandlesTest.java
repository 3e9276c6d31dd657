package io.windlass.features.leaderboard.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.layout.ScoreLayout;
import io.windlass.base.wire.LittleEndian;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.packed.Packed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Routes the binary handles that clients have kept since before a split. */
class ScoreHandlesTest {
    private static final int PARTITIONS = 4;

    @Test
    void handlesOfAllSlotsReachThePartitionThatHasKeptTheirTenant() {
        int home = KeyRule.TOGETHER.route(0, "any").partition(PARTITIONS).orElseThrow();

        assertEquals(List.of(home, home, home, home), partitions(KeyRule.TOGETHER));
        assertEquals(List.of(0, 1, 2, 3), partitions(KeyRule.SPREAD));
    }

    private static List<Integer> partitions(KeyRule rule) {
        byte[] scores = new byte[PARTITIONS * ScoreLayout.BYTES];
        for (int i = 0; i < PARTITIONS; i++) {
            long handle = (long) Slots.first(i, PARTITIONS) << 52 | 1;
            LittleEndian.u64(scores, i * ScoreLayout.BYTES + ScoreLayout.BOARD_AT, handle);
        }
        PackedScores packed = (PackedScores)
                PackedScores.open(new Packed.Caller(0, true), scores).orElseThrow();
        packed.adapt(new SharedTable.Source() {
            @Override
            public <T extends SharedTable> T shared(Class<T> type) {
                return type.cast(
                        new SpreadNames(2, Set.of(), Set.of(), List.of(), Optional.of(rule), List.of(), List.of()));
            }
        });
        return IntStream.range(0, PARTITIONS)
                .mapToObj(i -> packed.partition(i, PARTITIONS))
                .toList();
    }
}
