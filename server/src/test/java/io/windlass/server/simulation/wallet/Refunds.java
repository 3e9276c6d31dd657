package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import java.util.HashMap;
import java.util.Map;

/** The model of reversals, which never exceed the original transfer (I9). */
final class Refunds {
    private final Map<Ledger.Id, Long> moved = new HashMap<>();
    private final Map<Ledger.Id, Long> given = new HashMap<>();

    /** Records a transfer that can be reversed. */
    void settled(Ledger.Id id, long amount) {
        moved.put(id, amount);
    }

    /** The refusal of an amount that is too large, empty if it is not. */
    String refusal(Fact.Wanted wanted) {
        boolean isTooMuch = !wanted.reverses().isEmpty() && (wanted.amount() == 0 || wanted.amount() > left(wanted));
        return isTooMuch ? "reversal-exceeds-original" : "";
    }

    private long left(Fact.Wanted wanted) {
        return wanted.original() - given.getOrDefault(original(wanted), 0L);
    }

    private static Ledger.Id original(Fact.Wanted wanted) {
        return new Ledger.Id(wanted.to(), wanted.reverses());
    }

    /** Records a reversal that is done or in transit. */
    void give(Fact.Wanted wanted) {
        if (wanted.reverses().isEmpty()) {
            return;
        }
        Ledger.Id original = original(wanted);
        Violation.unless(
                moved.getOrDefault(original, 0L) == wanted.original(),
                () -> "I9: " + original + " has moved another amount: " + wanted);
        Violation.unless(wanted.amount() <= left(wanted), () -> "I9: more is given back: " + wanted);
        given.merge(original, wanted.amount(), Long::sum);
    }

    /** Records that the other partition refused a reversal. */
    void keep(Fact.Wanted wanted) {
        if (!wanted.reverses().isEmpty()) {
            given.merge(original(wanted), -wanted.amount(), Long::sum);
        }
    }
}
