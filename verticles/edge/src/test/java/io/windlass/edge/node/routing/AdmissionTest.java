package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AdmissionTest {
    private final Admission admission = new Admission(2);

    @Test
    void aCommandEntersWhenAnotherHasItsAnswer() {
        assertTrue(admission.enter(1));
        assertFalse(admission.isFullForBatches());
        assertTrue(admission.enter(1));
        assertTrue(admission.isFullForBatches());
        assertFalse(admission.enter(1));
        admission.leave(1);
        assertTrue(admission.enter(1));
    }

    @Test
    void batchesThatPassTheBoundLeaveAnEighthOfItToSmallRequests() {
        Admission shared = new Admission(800);
        assertTrue(shared.enter(1_000));

        assertFalse(shared.enter(1_000));
        assertTrue(shared.enter(99));
        assertTrue(shared.isFullForBatches());
        assertFalse(shared.isFull());
        assertTrue(shared.enter(1));
        assertFalse(shared.enter(1));

        shared.leave(1_000);
        assertTrue(shared.enter(1_000));
        assertTrue(shared.enter(1));
    }

    @Test
    void urgentCommandsEnterUpToTwiceTheBound() {
        assertTrue(admission.enter(2));
        assertFalse(admission.enter(1));

        assertTrue(admission.enter(1, true));
        assertFalse(admission.isFull());
        assertTrue(admission.enter(1, true));

        assertTrue(admission.isFull());
        assertFalse(admission.enter(1, true));
    }

    @Test
    void aBatchMayBeLargerThanTheBoundAndNothingEntersBesideIt() {
        assertTrue(admission.enter(5));
        assertFalse(admission.enter(1));
        admission.leave(5);
        assertFalse(admission.isFull());
    }
}
