package io.windlass.features.wallet.orders;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;

/**
 * The system that keeps books of an account.
 *
 * @param system its name in grants
 * @param advice the routes that move the account's money, for messages
 * @param mark of its transfers, which a forced reversal gets if the books cannot follow it
 */
public record AccountOwner(String system, Access access, String advice, Ownership mark) {
    /** The transfers that clients may make. */
    public enum Access implements StoredCode {
        /** None. */
        @Code(1)
        LOCKED,
        /** Debits. A credit needs the owner's scope {@code operate}, unless it undoes a debit of the same key. */
        @Code(2)
        GUARDED,
        /** All. */
        @Code(3)
        OPEN
    }
}
