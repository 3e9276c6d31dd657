package io.windlass.edge.cluster;

import java.time.Duration;

/**
 * The limits of messages and calls between two nodes.
 *
 * @param messageBytesMax the longest message, request or answer
 * @param waitingBytesMax the send queue limit per connection; further frames are dropped
 * @param callsMax how many requests to a node may wait for their answers
 * @param answer the request timeout
 */
public record PeerBounds(int messageBytesMax, long waitingBytesMax, int callsMax, Duration answer) {
    /**
     * The defaults: a message may be twice the largest Raft append, and the timeout is that of a
     * command.
     */
    public static final PeerBounds USUAL = new PeerBounds(16 << 20, 64L << 20, 65_536, Duration.ofSeconds(10));
}
