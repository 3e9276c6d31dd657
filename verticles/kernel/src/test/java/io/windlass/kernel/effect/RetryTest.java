package io.windlass.kernel.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.retry.Backoff;
import org.junit.jupiter.api.Test;

class RetryTest {
    private static final Retry.Plan PLAN = new Retry.Plan(new Backoff(10, 40), 6, 1_000_000_000);

    @Test
    void eachPauseIsTwiceTheOneBeforeItUpToTheLongest() {
        Retry retry = Retry.now(0);
        long[] pauses = {10, 20, 40, 40, 40};
        for (long pause : pauses) {
            long now = retry.nextNanos();
            retry = retry.again(now, PLAN);
            assertEquals(now + pause * 1_000_000, retry.nextNanos());
        }
        assertFalse(retry.isOver());
        assertTrue(retry.again(retry.nextNanos(), PLAN).isOver(), "the sixth attempt is the last");
    }

    @Test
    void aRequestIsGivenUpWhenItsTimeIsOver() {
        Retry retry = Retry.now(0).again(995_000_000, PLAN);
        assertTrue(retry.isOver());
        assertEquals(1, retry.attempts());
    }

    @Test
    void thousandsOfAttemptsDoNotOverflowThePause() {
        Retry.Plan patient = new Retry.Plan(new Backoff(1_000, 60_000), 5_000, Long.MAX_VALUE);
        Retry retry = new Retry(4_000, 0, 7).again(7, patient);
        assertEquals(60_000_000_007L, retry.nextNanos());
    }
}
