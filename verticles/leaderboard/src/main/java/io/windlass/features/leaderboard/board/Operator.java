package io.windlass.features.leaderboard.board;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/** Defines how a report is applied to a score. The codes are part of the stored layout. */
public enum Operator implements StoredCode {
    /** Changes are added. */
    INCR(1),
    /** Keeps the best score. */
    BEST(2),
    /** Keeps the latest score. */
    SET(3),
    /** Changes are subtracted. */
    DECR(4);

    static final StoredCodes<Operator> CODES = StoredCodes.of(Operator.class);

    private final int code;

    Operator(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
