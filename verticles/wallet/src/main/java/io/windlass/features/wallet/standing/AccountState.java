package io.windlass.features.wallet.standing;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/**
 * The directions in which an account lets money through. The codes are part of the stored layout:
 * bit 0 stops debits, bit 1 stops credits, bit 3 captures; 4 is closed.
 */
public enum AccountState implements StoredCode {
    /** Debits and credits are allowed. */
    OPEN(0),
    /** Debits are blocked. */
    FROZEN_DEBIT(1),
    /** Credits are blocked. */
    FROZEN_CREDIT(2),
    /** Debits and credits are blocked. */
    FROZEN(3),
    /** The account is closed permanently. */
    CLOSED(4),
    /** Debits, credits and the captures of its holds are blocked. Since format 4. */
    FROZEN_ALL(11);

    public static final StoredCodes<AccountState> CODES = StoredCodes.of(AccountState.class);

    private final int code;

    AccountState(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }

    @Override
    public String word() {
        return name();
    }

    public boolean isClosed() {
        return this == CLOSED;
    }

    public boolean stops(Direction direction) {
        return this != CLOSED && (code & direction.code()) == direction.code();
    }

    public AccountState frozen(Direction direction) {
        return CODES.get(code | direction.code());
    }
}
