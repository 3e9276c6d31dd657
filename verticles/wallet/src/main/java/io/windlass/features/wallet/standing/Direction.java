package io.windlass.features.wallet.standing;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/** The direction that a freeze blocks; the codes are bits, and part of the stored layout. */
public enum Direction implements StoredCode {
    /** Money going out. */
    DEBIT(1),
    /** Money coming in. */
    CREDIT(2),
    /** Both. */
    BOTH(3),
    /** Both, and the captures of its holds. Since format 4. */
    ALL(11);

    public static final StoredCodes<Direction> CODES = StoredCodes.of(Direction.class);

    private final int code;

    Direction(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
