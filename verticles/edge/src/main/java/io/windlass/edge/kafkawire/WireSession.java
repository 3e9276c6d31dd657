package io.windlass.edge.kafkawire;

import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.RefusedCredentials;
import io.windlass.edge.listener.Address;
import java.util.Optional;

/** The client of one connection, and the address at which it reached the node. */
final class WireSession {
    private final Callers callers;
    private final Address reached;
    private final FetchWait fetchWait = new FetchWait();
    private final TopicNames topicNames = new TopicNames();
    private final String client;
    private final FetchLeases leases;
    private Caller caller;
    private boolean expectsRawToken;
    private boolean hasHungUp;
    private boolean isClosed;

    WireSession(Callers callers, String host, int port, String client, boolean isEncrypted) {
        this.leases = new FetchLeases(isEncrypted);
        this.client = client;
        this.callers = callers;
        this.reached = new Address(host, port);
        this.caller = callers.stranger();
    }

    /**
     * The address by which the client reached the node, which is therefore the one to advertise.
     */
    Address reached() {
        return reached;
    }

    /** The address of the client. */
    String client() {
        return client;
    }

    TopicNames topicNames() {
        return topicNames;
    }

    FetchLeases leases() {
        return leases;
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
        if (found.isEmpty() && callers.isReady()) {
            callers.refused().add(RefusedCredentials.Port.KAFKA, client);
        }
        return found.isPresent();
    }

    /** Whether a key that is refused is unknown for good, and not only while the node starts. */
    boolean knowsAllKeys() {
        return callers.isReady();
    }

    /** Asks for the end of the connection, after which a client tries again. */
    void hangUp() {
        hasHungUp = true;
    }

    /** Whether the connection must close, also because its key has expired or was deleted. */
    boolean hasEnded() {
        return hasHungUp || !caller.isValid();
    }

    /** Notes that the socket has closed. */
    void closed() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Notes a handshake of version 0, after which the next frame is a bare SASL token. */
    void expectRawToken() {
        expectsRawToken = true;
    }

    /** Whether the frame that has just arrived is a bare SASL token. */
    boolean takeRawToken() {
        boolean isRaw = expectsRawToken;
        expectsRawToken = false;
        return isRaw;
    }
}
