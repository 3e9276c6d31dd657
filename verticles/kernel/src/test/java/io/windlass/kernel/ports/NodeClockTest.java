package io.windlass.kernel.ports;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeClockTest {
    private static final long START = 1_900_000_000_000_000_000L;
    private static final long MONTH = ofDays(30).toNanos();

    private long elapsed;
    private long skew;
    private List<Long> peers = List.of();
    private int nodes = 1;
    private final NodeClock clock = new NodeClock(new Clock() {
        @Override
        public long epochNanos() {
            return START + elapsed + skew;
        }

        @Override
        public long monotonicNanos() {
            return elapsed;
        }
    });

    @Test
    void aSmallCorrectionIsFollowedWithoutGoingBack() {
        skew = -ofMillis(800).toNanos();
        pass(ofMillis(200));
        long before = clock.epochNanos();
        pass(ofMillis(400));
        assertEquals(before, clock.epochNanos());

        pass(ofSeconds(1));
        assertEquals(skew, ahead());
    }

    @Test
    void aSingleNodeTakesAStepOnceItHasLastedFiveMinutes() {
        skew = MONTH;
        pass(ofMinutes(4));
        skew = 0;
        pass(ofSeconds(1));
        skew = MONTH;
        pass(ofMinutes(4));
        assertEquals(List.of(0L, MONTH), List.of(ahead(), clock.stepNanos()));
        assertEquals(START + elapsed + MONTH, clock.systemNanos());

        pass(ofMinutes(2));
        assertEquals(List.of(MONTH, 0L), List.of(ahead(), clock.stepNanos()));
    }

    @Test
    void aStepOfOneNodeInThreeIsNeverTaken() {
        nodes = 3;
        skew = MONTH;
        peers = List.of(-MONTH, -MONTH);
        pass(ofHours(2));
        peers = List.of();
        pass(ofHours(2));

        assertEquals(0, ahead());
    }

    @Test
    void aStepOfTheMajorityIsTakenForwardAndBack() {
        nodes = 3;
        peers = List.of(0L);
        skew = MONTH;
        pass(ofSeconds(1));
        assertEquals(List.of(MONTH, MONTH), List.of(ahead(), clock.gapNanos()));

        skew = -MONTH;
        pass(ofSeconds(1));
        assertEquals(List.of(-MONTH, 0L), List.of(ahead(), clock.gapNanos()));
    }

    @Test
    void peersThatWereComparedBeforeAStepDoNotConfirmIt() {
        nodes = 3;
        skew = MONTH;
        clock.turn(List.of(0L, 0L), nodes);

        assertEquals(0, ahead());
    }

    @Test
    void deletionCountsAStepAfterAnHour() {
        skew = MONTH;
        pass(ofMinutes(64));
        assertEquals(START + elapsed, clock.ageNanos());

        pass(ofMinutes(2));
        assertEquals(START + elapsed + MONTH, clock.ageNanos());
    }

    @Test
    void deletionCountsAShortStopAtOnceAndALongOneWhenMostNodesAgree() {
        clock.resume(START - ofMinutes(59).toNanos());
        assertEquals(START, clock.ageNanos());

        clock.resume(START - MONTH);
        nodes = 3;
        peers = List.of(-MONTH, -MONTH);
        pass(ofHours(2));
        assertEquals(START + elapsed - MONTH, clock.ageNanos());

        peers = List.of(0L, -MONTH);
        pass(ofSeconds(1));
        assertEquals(START + elapsed, clock.ageNanos());
    }

    @Test
    void anOperatorEndsBothWaits() {
        clock.resume(START - MONTH);
        skew = MONTH;
        clock.confirm();

        assertEquals(List.of(START + MONTH, START + MONTH), List.of(clock.epochNanos(), clock.ageNanos()));
    }

    private long ahead() {
        return clock.epochNanos() - START - elapsed;
    }

    private void pass(Duration time) {
        for (long end = elapsed + time.toNanos(); elapsed < end; ) {
            elapsed += ofMillis(200).toNanos();
            clock.turn(peers, nodes);
        }
    }
}
