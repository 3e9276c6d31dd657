package io.windlass.perf.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A warm-up lasts its configured time, and continues until enough operations were accepted. */
class WarmUpTest {
    private final List<Long> seconds = new ArrayList<>();
    private final LoadOptions options = new LoadOptions();

    @Test
    void itGoesOnUntilEnoughWasAccepted() {
        options.warmup = 3;
        options.seen = 25;
        assertEquals(30, WarmUp.run(accepting(10), RequestRate.MAX, options));
        assertEquals(List.of(3L, 5L, 5L), seconds);
    }

    @Test
    void itTakesItsSecondsWhereNothingIsWanted() {
        options.warmup = 3;
        assertEquals(10, WarmUp.run(accepting(10), RequestRate.MAX, options));
        assertEquals(List.of(3L), seconds);
    }

    @Test
    void aNodeThatAcceptsNoMoreEndsIt() {
        options.seen = 1;
        assertThrows(BenchException.class, () -> WarmUp.run(accepting(0), RequestRate.MAX, options));
    }

    @Test
    void itEndsWithTheFirstSliceInWhichTheCompilersRest() {
        assertEquals(30, WarmUp.untilCompiled(accepting(10), RequestRate.MAX, 60, () -> compilingFor(2)));
    }

    @Test
    void itEndsAtItsBoundIfTheCompilersNeverRest() {
        assertEquals(40, WarmUp.untilCompiled(accepting(10), RequestRate.MAX, 20, () -> compilingFor(99)));
    }

    private NodeCosts compilingFor(int slices) {
        double compiled = Math.min(slices, seconds.size());
        return new NodeCosts(List.of(new NodeCost(5.0 * seconds.size(), 0, Map.of("7 (C2 CompilerThre", compiled))));
    }

    private Course accepting(int each) {
        return (pace, nanos) -> {
            seconds.add(TimeUnit.NANOSECONDS.toSeconds(nanos));
            Tally tally = new Tally();
            for (int i = 0; i < each; i++) {
                tally.accept();
            }
            return tally;
        };
    }
}
