package io.windlass.kernel.answer;

import java.util.Optional;

/**
 * The request cannot be served at the moment.
 *
 * @param reason the cause, which also determines how the client can retry
 * @param detail a one-sentence explanation
 */
public record Unavailable(Reason reason, String detail) implements Answer {
    /** The answer to a request that failed with an exception, which is logged. */
    public static final Unavailable FAILED =
            new Unavailable(Reason.FAILED, "internal error, outcome unknown: retry with the same id");

    /** The answer while a change of all partitions has not reached some of them. */
    public static final Unavailable UNDER_WAY = new Unavailable(
            Reason.OUTCOME_UNKNOWN, "the change has not reached every partition yet: send the same request again");

    /** The answer to a request that has waited in vain for earlier ones. */
    public static final Unavailable IN_FLIGHT = new Unavailable(
            Reason.OVERLOADED, "the outcome depends on requests in flight: send the same request again later");

    /** The answer to a retired command. Its sender has yet to learn that the format was raised. */
    public static final Unavailable RETIRED =
            new Unavailable(Reason.STARTING, "the cluster has moved to a newer format: send the same request again");

    /** The answer of a partition that a split has paused. */
    public static final Unavailable SPLITTING =
            new Unavailable(Reason.OVERLOADED, "the partition is splitting: send the same request again");

    /** The answer of a node that no leader has confirmed for long. */
    public static final Unavailable OUT_OF_SYNC =
            new Unavailable(Reason.REPLICA_BEHIND, "this node is out of sync with its cluster: ask another node");

    /** The answer to a request that needs a damaged file, which the message of {@code cause} names. */
    public static Unavailable unreadable(Throwable cause) {
        return new Unavailable(Reason.REPLICA_BEHIND, "a file cannot be read: " + cause.getMessage());
    }

    /** The reason for which a request cannot be served now. */
    public enum Reason {
        /** The node is overloaded; nothing was executed. */
        OVERLOADED(16, 503, "The node is overloaded"),
        /** The partition has not recovered yet; nothing was executed. */
        STARTING(17, 503, "The node is starting"),
        /** The partition has no leader; nothing was executed. */
        NO_LEADER(18, 503, "The partition has no leader"),
        /** The leader changed before the command committed; it was not executed. */
        LEADER_CHANGED(19, 503, "The leader of the partition has changed"),
        /** The disk or a part of the memory is full, as the detail says; nothing was executed. */
        STORAGE_FULL(20, 507, "The node has no room for this write"),
        /**
         * The command may or may not have been executed; a retry with the same id returns the
         * outcome.
         */
        OUTCOME_UNKNOWN(21, 504, "The outcome is not known yet"),
        /** This replica has not yet reached the position that the reader asked for. */
        REPLICA_BEHIND(26, 503, "The replica does not have this position yet"),
        /** A bug in the node kept the command from being decided; nothing was executed. */
        INTERNAL_ERROR(27, 500, "Internal error"),
        /** An exception occurred; the command may or may not have been executed. */
        FAILED(29, 500, "Internal error");

        private final int number;
        private final int status;
        private final String title;

        Reason(int number, int status, String title) {
            this.number = number;
            this.status = status;
            this.title = title;
        }

        /** Its number in the result of a packed command, below 1,024; never reused. */
        public int number() {
            return number;
        }

        /** The HTTP status. */
        public int status() {
            return status;
        }

        /** A one-line description. */
        public String title() {
            return title;
        }

        /** The reason with a number, if there is one. */
        public static Optional<Reason> of(int number) {
            for (Reason one : values()) {
                if (one.number == number) {
                    return Optional.of(one);
                }
            }
            return Optional.empty();
        }
    }
}
