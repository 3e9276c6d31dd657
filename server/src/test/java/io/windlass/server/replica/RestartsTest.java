package io.windlass.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rests of a partition that fails grow, until it has run well for some minutes. */
class RestartsTest {
    private final Restarts restarts = new Restarts();

    @Test
    void eachFailureDoublesTheRestUpToAMinute() {
        assertEquals("[1, 2, 4, 8, 16, 32, 60, 60]", rests(8));
    }

    @Test
    void aPartitionThatRanWellForMinutesRestsShortlyAgain() {
        rests(5);
        restarts.recovered(1_000);
        assertEquals(32, restarts.failed(1_000 + Restarts.STEADY.toNanos() - 1).toSeconds());
        restarts.recovered(2_000);
        assertEquals(1, restarts.failed(2_000 + Restarts.STEADY.toNanos()).toSeconds());
    }

    @Test
    void aPartitionThatNeedsMinutesToRecoverAndFailsThenDoesNotRunWell() {
        restarts.recovered(0);
        restarts.failed(1);
        assertEquals(2, restarts.failed(Restarts.STEADY.toNanos() * 2).toSeconds());
    }

    private String rests(int failures) {
        return IntStream.range(0, failures)
                .mapToObj(i -> restarts.failed(i).toSeconds())
                .toList()
                .toString();
    }

    @Test
    void onlyRepeatedDiskErrorsCountAsDamage() {
        Restarts replica = new Restarts();
        for (int i = 0; i < 9; i++) {
            replica.failed(0, PartitionFailure.of(new IOException("No space left on device")), false);
        }
        for (int i = 0; i < 5; i++) {
            assertFalse(replica.isBroken());
            assertEquals(
                    8,
                    replica.failed(0, PartitionFailure.of(new IOException("Input/output error")), false)
                            .toSeconds());
        }
        assertTrue(replica.isBroken());
    }
}
