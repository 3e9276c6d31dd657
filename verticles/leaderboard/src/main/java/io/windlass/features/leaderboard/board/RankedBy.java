package io.windlass.features.leaderboard.board;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.rule.Notice;

/** The engine that computes the ranks of a leaderboard. The codes are part of the stored layout. */
public enum RankedBy implements StoredCode, Notice.MemberRouting {
    /** The single partition that stores all members. */
    PARTITION(0),
    /** All partitions together; members are distributed by their ids up to the first colon. */
    ALL_PARTITIONS(1),
    /** An external engine, to which all scores are forwarded. */
    ENGINE(2),
    /** All partitions together; members are distributed by their whole ids. Since format 5. */
    WHOLE_IDS(3);

    static final StoredCodes<RankedBy> CODES = StoredCodes.of(RankedBy.class);

    private final int code;

    RankedBy(int code) {
        this.code = code;
    }

    /** The partition of a member of a spread leaderboard. */
    public Route home(int tenant, String user) {
        return Route.of(tenant, routedId(user));
    }

    @Override
    public String routedId(String user) {
        return this == WHOLE_IDS ? user.replace(':', ';') : user;
    }

    @Override
    public int code() {
        return code;
    }
}
