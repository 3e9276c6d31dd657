package io.windlass.edge.resp;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;

/**
 * Formats errors as Redis does: a code followed by a message. {@code LOADING}, {@code CLUSTERDOWN}
 * and {@code TRYAGAIN} mean that nothing was executed and a retry may succeed.
 */
final class RespErrors {
    static final String NO_KEY = "NOAUTH Authentication required.";

    private RespErrors() {}

    /** The error for an unknown command, quoted as the client sent it. */
    static String unknown(String command) {
        return "ERR unknown command '" + command + "': COMMAND LIST shows the supported commands";
    }

    /** The error of a command, named in lower case, that has too few or too many arguments. */
    static String wrongCount(String command) {
        return "ERR wrong number of arguments for '" + command + "' command";
    }

    /** Redis commands have no ids, so a repeated one may count twice. */
    static String of(Answer answer) {
        return text(answer).replace("retry with the same id", "read the keys");
    }

    private static String text(Answer answer) {
        if (answer instanceof Malformed malformed) {
            return malformed.code().equals(Malformed.FORBIDDEN)
                    ? "NOPERM " + malformed.detail()
                    : coded(malformed.detail());
        }
        if (answer instanceof Rejected rejected) {
            return coded(rejected.rejection().title());
        }
        Unavailable unavailable = (Unavailable) answer;
        return word(unavailable.reason()) + " " + unavailable.detail();
    }

    private static String word(Unavailable.Reason reason) {
        return switch (reason) {
            case STARTING -> "LOADING";
            case NO_LEADER, LEADER_CHANGED -> "CLUSTERDOWN";
            case OVERLOADED, REPLICA_BEHIND -> "TRYAGAIN";
            case STORAGE_FULL -> "MISCONF";
            case OUTCOME_UNKNOWN, INTERNAL_ERROR, FAILED -> "ERR";
        };
    }

    private static String coded(String text) {
        return text.startsWith("WRONGTYPE ") || text.startsWith("CROSSSLOT ") ? text : "ERR " + text;
    }
}
