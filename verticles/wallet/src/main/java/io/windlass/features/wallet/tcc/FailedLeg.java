package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.WalletRejection;

/**
 * The failed leg of a group.
 *
 * @param leg its index, from 0
 * @param denial the reason for the refusal
 */
public record FailedLeg(int leg, Denial denial) {
    /** Whether only another unfinished request was in the way, so that the group may succeed later. */
    public boolean isPassing() {
        return denial.why() == WalletRejection.HOLD_IN_USE;
    }

    /** The same leg with a passing failure. */
    public FailedLeg asPassing() {
        return new FailedLeg(leg, new Denial(WalletRejection.HOLD_IN_USE, 0));
    }
}
