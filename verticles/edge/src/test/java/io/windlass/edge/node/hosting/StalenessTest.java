package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StalenessTest {
    private final Staleness staleness = new Staleness();

    @Test
    void aCopyIsStaleAfterTenSecondsAndFourTimeouts() {
        pass(10, 500, false);
        assertFalse(staleness.isStale());
        pass(10, 5_000, false);
        assertFalse(staleness.isStale());
        pass(1, 5_000, false);
        assertTrue(staleness.isStale());
    }

    @Test
    void onlyABarrierThatSucceedsInTimeCuresIt() {
        Consumer<Boolean> slow = staleness.noting(any -> {});
        pass(11, 500, false);
        slow.accept(true);
        staleness.noting(any -> {}).accept(false);
        assertTrue(staleness.isStale());
        staleness.noting(any -> {}).accept(true);
        assertFalse(staleness.isStale());
    }

    @Test
    void aNodeIsNotCutOffFromAPartitionThatIsDownOrHasJustReturned() {
        pass(60, 500, true);
        pass(10, 500, false);
        assertTrue(staleness.isStale());
        assertFalse(staleness.isCutOff());
        pass(1, 500, false);
        assertTrue(staleness.isCutOff());
    }

    private void pass(int seconds, int timeoutMillis, boolean isDown) {
        for (int i = 0; i < seconds; i++) {
            staleness.tick(timeoutMillis, isDown);
        }
    }
}
