package io.windlass.edge.kafkawire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FetchWaitTest {
    private static final long MILLI = 1_000_000;

    private final FetchWait wait = new FetchWait();

    @Test
    void aConsumerWithoutBacklogWaitsAsLongAsItAllows() {
        assertEquals(500 * MILLI, wait.nanos(500 * MILLI, 0));
    }

    @Test
    void afterABacklogTheWaitsDoubleUpToTheAllowedLength() {
        // given
        long now = -7 * MILLI;
        wait.sawBacklog(now);
        // when
        List<Long> millis = new ArrayList<>();
        for (int fetch = 0; fetch < 12; fetch++) {
            long nanos = wait.nanos(500 * MILLI, now);
            millis.add(nanos / MILLI);
            now += nanos;
        }
        // then
        assertEquals(List.of(1L, 1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 500L, 500L), millis);
    }

    @Test
    void aFetchThatAllowsNoWaitGetsNone() {
        wait.sawBacklog(0);
        assertEquals(0, wait.nanos(0, MILLI));
    }
}
