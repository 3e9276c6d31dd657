package io.windlass.edge.node.signals;

import io.windlass.kernel.signal.Conversation;
import io.windlass.kernel.signal.LiveClient;

/** A long-lived client connection, independent of its protocol. Used on its event loop. */
public interface LiveConnection extends LiveClient {
    /** Starts passing the client's messages and its disconnect to {@code conversation}. */
    void begin(Conversation conversation);

    /**
     * Disconnects the client because the node is stopping.
     *
     * @param seconds the suggested reconnect delay
     */
    void sendAway(int seconds);
}
