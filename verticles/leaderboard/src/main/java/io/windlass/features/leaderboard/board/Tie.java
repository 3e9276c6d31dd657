package io.windlass.features.leaderboard.board;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/** The ranks of members with equal scores. The codes are part of the stored layout. */
public enum Tie implements StoredCode {
    /** 1 2 3 4: the member that reached the score first ranks higher. */
    FIRST(1),
    /** 1 2 2 4: tied members share a rank, followed by a gap. */
    SHARED(2),
    /** 1 2 2 3: tied members share a rank, with no gap. */
    DENSE(3);

    static final StoredCodes<Tie> CODES = StoredCodes.of(Tie.class);

    private final int code;

    Tie(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
