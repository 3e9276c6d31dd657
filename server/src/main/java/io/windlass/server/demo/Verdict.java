package io.windlass.server.demo;

/**
 * The result of a request.
 *
 * @param kind how it ended
 * @param code the problem's code; empty if there is none
 */
record Verdict(Kind kind, String code) {
    private static final int BAD_REQUEST = 400;
    private static final int TOO_LARGE = 413;
    private static final int STORAGE_FULL = 507;

    /** The ways in which a request ends. */
    enum Kind {
        /** Accepted by this request. */
        ACCEPTED,
        /** Accepted or refused earlier; this request moved no money. */
        REPLAYED,
        /** Refused by the rules. */
        REFUSED,
        /** The node cannot parse the line. */
        MALFORMED,
        /** The node did not answer for a long time, or its disk is full. */
        UNDELIVERED
    }

    /** The verdict on a final answer. */
    static Verdict of(int status, boolean replay, String code) {
        if (replay) {
            return new Verdict(Kind.REPLAYED, code);
        }
        return switch (status) {
            case BAD_REQUEST, TOO_LARGE -> new Verdict(Kind.MALFORMED, code);
            case STORAGE_FULL -> new Verdict(Kind.UNDELIVERED, code);
            default -> new Verdict(status < BAD_REQUEST ? Kind.ACCEPTED : Kind.REFUSED, code);
        };
    }

    /**
     * Whether the status is transient: the node is overloaded, starting or failing, or the outcome
     * is unknown.
     */
    static boolean isPassing(int status) {
        return switch (status) {
            case 429, 500, 502, 503, 504 -> true;
            default -> false;
        };
    }
}
