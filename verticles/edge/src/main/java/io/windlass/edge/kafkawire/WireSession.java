package io.windlass.edge.kafkawire;

import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import java.util.Optional;

/** The client of one connection, and the address at which it reached the node. */
final class WireSession {
    private final Callers callers;
    private final String host;
    private final int port;
    private final FetchWait fetchWait = new FetchWait();
    private Caller caller;

    WireSession(Callers callers, String host, int port) {
        this.callers = callers;
        this.host = host;
        this.port = port;
        this.caller = callers.stranger();
    }

    /** The host by which the client reached the node, which is therefore the one to advertise. */
    String host() {
        return host;
    }

    int port() {
        return port;
    }

    FetchWait fetchWait() {
        return fetchWait;
    }

    /** The caller whose key was shown, or a caller without one. */
    Caller caller() {
        return caller;
    }

    /** Authenticates the client; false if the key is unknown. */
    boolean authenticate(String key) {
        Optional<Caller> found = callers.ofKey(key);
        found.ifPresent(known -> caller = known);
        return found.isPresent();
    }
}
