package io.windlass.kernel.partition.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.Consensus;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentFramesTest {
    private static final int FRAME_BYTES = 10_000;
    private static final long ALLOWANCE = 5L * FRAME_BYTES;

    @Test
    void theCacheKeepsTheNewestFramesThatFitHalfOfTheAllowance() {
        RecentFrames cache = new RecentFrames(new EventCodec(List.of(), Optional.empty()), ALLOWANCE);

        frames(9).forEach(cache::add);

        assertEquals(
                List.of(8L, 9L),
                LongStream.rangeClosed(1, 9)
                        .filter(sequence -> cache.holding(sequence).isPresent())
                        .boxed()
                        .toList());
    }

    @Test
    void theCollectorDropsItsFramesBeyondTheOtherHalf() {
        RecentFrames.Collector collector = new RecentFrames.Collector(ALLOWANCE);
        collector.take();

        frames(3).forEach(collector::add);
        assertEquals(0, collector.take().size());

        frames(2).forEach(collector::add);
        assertEquals(2, collector.take().size());
    }

    private static List<Consensus.Proposal> frames(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(sequence -> new Consensus.Proposal(sequence, 0, 1, new byte[FRAME_BYTES]))
                .toList();
    }
}
