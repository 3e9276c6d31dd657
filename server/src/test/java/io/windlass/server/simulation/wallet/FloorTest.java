package io.windlass.server.simulation.wallet;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.simulation.harness.Violation;
import org.junit.jupiter.api.Test;

/** The model's floor (I3) under a limit that is lowered while it is in use. */
class FloorTest {
    private final Balances model = new Balances(new Crossings());

    @Test
    void aDebtFromALoweredLimitMayShrinkAndNeverGrowsAgain() {
        model.apply(new Fact.Opened(1, "a", 1, 0, 10), 1, 0);
        post(-10, -10, 2);
        model.apply(new Fact.Changed(1, 2, 0, 4, -10, 0, 0, 3), 3, 0);
        post(2, -8, 4);
        assertTrue(assertThrows(Violation.class, () -> post(-1, -9, 5))
                .getMessage()
                .contains("I3"));
    }

    private void post(long change, long balance, long sequence) {
        model.post("a", new HoldFact.Posted(1, balance, 0, 0, sequence - 1, 0), change, 0, 0, sequence);
    }
}
