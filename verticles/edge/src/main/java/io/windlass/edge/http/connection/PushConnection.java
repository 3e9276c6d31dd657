package io.windlass.edge.http.connection;

/** A connection on which the server pushes JSON messages. Used on its event loop. */
public interface PushConnection {
    /** The longest silence; proxies and browsers drop a connection that is idle for 30 s. */
    long HEARTBEAT_MILLIS = 15_000;

    /** The reconnect delay that {@link #sendAway} suggests. */
    int RECONNECT_SECONDS = 2;

    /**
     * Sets the callbacks.
     *
     * @param onDrain runs when the connection is no longer {@linkplain #isFull full}
     * @param onClose runs once, whichever side closes
     */
    void begin(Runnable onDrain, Runnable onClose);

    /** Buffers the message that consists of {@code head} and {@code tail}, until {@link #flush}. */
    void send(byte[] head, byte[] tail);

    /** Buffers a message until {@link #flush}. */
    default void send(byte[] message) {
        send(message, new byte[0]);
    }

    /** Buffers a message after which the client can go on at {@code position}. */
    default void send(byte[] message, String position) {
        send(message);
    }

    /** Writes the buffered messages; drops them if the connection is closed. */
    void flush();

    /** Whether the sender has to wait, because the client is behind or has gone. */
    boolean isFull();

    /** Closes the connection after an error of the node. */
    void fail();

    /** Closes the connection because the node stops, and tells the client when to reconnect. */
    void sendAway();
}
