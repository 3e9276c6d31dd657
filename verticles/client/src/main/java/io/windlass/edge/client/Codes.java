package io.windlass.edge.client;

/** Classifies result codes as retryable or final. */
final class Codes {
    /** The command may or may not have been executed. */
    static final int OUTCOME_UNKNOWN = 21;

    /** The disk is full: not executed. */
    static final int STORAGE_FULL = 20;

    /** No account has the handle: not executed. */
    static final int UNKNOWN_HANDLE = 1_104;

    /** Overloaded, starting, no leader, leader changed: not executed. */
    private static final int NOT_NOW_FIRST = 16;

    private static final int NOT_NOW_LAST = 19;
    private static final int RATE_LIMITED = 23;
    private static final int REPLICA_BEHIND = 26;

    private Codes() {}

    /** Whether a retry with the same id may succeed. */
    static boolean isForAnotherTime(int code) {
        return (code >= NOT_NOW_FIRST && code <= NOT_NOW_LAST)
                || code == RATE_LIMITED
                || code == REPLICA_BEHIND
                || code == OUTCOME_UNKNOWN;
    }
}
