package io.windlass.kernel.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.log.History;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The conditions under which a segment leaves a log of five, each with ten events. */
class ThinningTest {
    private static final LogSettings LOG = new LogSettings("p/1", 1, 1_000, 250, 250);
    private static final long NO_LIMIT = Long.MAX_VALUE;
    private static final Thinning.Bounds FREE = new Thinning.Bounds(NO_LIMIT, NO_LIMIT);
    private static final List<History.Begin> SEGMENTS = LongStream.of(1, 11, 21, 31, 41)
            .mapToObj(at -> new History.Begin(at, at))
            .toList();

    private record Needed(EventRange range) implements NeededEvents<Object> {
        @Override
        public void forEachRange(Consumer<EventRange> reader) {
            reader.accept(range);
        }

        @Override
        public boolean contains(Event<Object> event, long sequence) {
            return range.first() <= sequence && sequence <= range.last();
        }
    }

    @Test
    void exactlyTheSegmentsThatARangeTouchesAreKeptAlsoWithoutBytes() throws IOException {
        for (long first = 1; first <= 40; first++) {
            for (long last = first; last <= 40; last++) {
                List<Long> touched = LongStream.rangeClosed(first, last)
                        .map(at -> at - (at - 1) % 10)
                        .distinct()
                        .boxed()
                        .toList();
                assertEquals(
                        touched,
                        plan(new EventRange(first, last, 0), FREE).files().stream()
                                .map(KeptFiles.Entry::name)
                                .toList());
            }
        }
    }

    @Test
    void theLogKeepsWhatARestartReads() throws IOException {
        assertEquals(21, start(new EventRange(45, 45, 1), new Thinning.Bounds(30, NO_LIMIT)));
    }

    @Test
    void aLaggingMemberHoldsTheLogWhileItsCopyWouldCostMoreThanTheGain() throws IOException {
        Thinning.Bounds lagging = new Thinning.Bounds(NO_LIMIT, 5);
        assertEquals(1, start(new EventRange(11, 40, 3_000), lagging));
        assertEquals(31, start(new EventRange(31, 40, 1_000), lagging));
    }

    private static long start(EventRange needed, Thinning.Bounds bounds) throws IOException {
        return plan(needed, bounds).logStart().segment();
    }

    /** A first plan uses no port but the disk. */
    private static KeptFiles plan(EventRange needed, Thinning.Bounds bounds) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(() -> 0);
        for (History.Begin begin : SEGMENTS) {
            disk.replace(LOG.path(begin.segment()), new byte[1_000]);
        }
        PartitionPorts world = new PartitionPorts(disk, null, null, null, null, null, null);
        return new Thinning(world, LOG)
                .plan(SEGMENTS, new Needed(needed), bounds)
                .orElseThrow()
                .kept();
    }
}
