package io.windlass.features.leaderboard.board;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/** The engine that computes the ranks of a leaderboard. The codes are part of the stored layout. */
public enum RankedBy implements StoredCode {
    /** The single partition that stores all members. */
    PARTITION(0),
    /** All partitions together; members are distributed by user id. */
    ALL_PARTITIONS(1),
    /** An external engine, to which all scores are forwarded. */
    ENGINE(2);

    static final StoredCodes<RankedBy> CODES = StoredCodes.of(RankedBy.class);

    private final int code;

    RankedBy(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
