package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;

/** Common error replies. */
public final class Replies {
    private Replies() {}

    /** A reply that the request cannot be served at the moment. */
    public static Reply unavailable(Reason reason, String detail) {
        return Reply.of(new Unavailable(reason, detail));
    }

    static Reply overloaded(String detail) {
        return unavailable(Reason.OVERLOADED, detail);
    }

    static Reply notReady() {
        return unavailable(Reason.STARTING, "the partition is not ready");
    }

    static Reply leaderChanged() {
        return unavailable(
                Reason.LEADER_CHANGED,
                "the leader changed before the command was committed:" + " send the same request again");
    }

    /** A bug kept a request from being served, and nothing was written. */
    static Reply internalError() {
        return unavailable(Reason.INTERNAL_ERROR, "internal error, see the log of the node; nothing was executed");
    }

    /** A command was decided, and a bug keeps its answer from being made. */
    static Reply failed() {
        return unavailable(
                Reason.FAILED,
                "internal error, see the log of the node: retry with" + " the same id to learn the outcome");
    }

    static Reply outcomeUnknown() {
        return unavailable(Reason.OUTCOME_UNKNOWN, "the outcome is not known yet: retry with the same id");
    }
}
