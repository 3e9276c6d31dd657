package io.windlass.edge.cluster;

import java.io.IOException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Describes peer connection failures for the log. In these texts, "it" is the peer. */
final class Reasons {
    static final String CLOSED = "it closed the connection";
    static final String SILENT = "it timed out";

    private static final String UNREACHABLE = "it is unreachable: ";

    /** The prefix that the native transport adds to the operating system's error message. */
    private static final String SYSTEM_CALL = ".*error\\(-?\\d+\\): ";

    private Reasons() {}

    /** The reason why a connection broke or could not be opened. */
    static String of(Throwable trouble) {
        Throwable root = trouble;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof UnknownHostException) {
            return "its host is unknown: " + root.getMessage();
        }
        return root instanceof IOException && !(root instanceof SSLException)
                ? UNREACHABLE + String.valueOf(root.getMessage()).replaceFirst(SYSTEM_CALL, "")
                : "TLS or the protocol failed: " + root;
    }

    /** Whether the node may just be stopped, paused or cut off. Other failures need an operator. */
    static boolean isAbsence(String reason) {
        return reason.equals(CLOSED) || reason.equals(SILENT) || reason.startsWith(UNREACHABLE);
    }
}
