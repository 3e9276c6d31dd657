package io.windlass.edge.cluster;

import io.windlass.kernel.ports.ReplicaLink;

/**
 * The limits of messages and calls between two nodes.
 *
 * @param messageBytesMax the longest message, request or answer
 * @param waitingBytesMax the send queue limit per connection; further frames are dropped
 * @param callsMax how many requests to a node may wait for their answers
 * @param timeoutMillis the leader timeout
 */
public record PeerBounds(int messageBytesMax, long waitingBytesMax, int callsMax, int timeoutMillis) {
    /** The defaults: a message may be twice the largest Raft append, or hold the queue's largest batch. */
    public static final PeerBounds USUAL = new PeerBounds(17 << 20, 64L << 20, 65_536, ReplicaLink.TIMEOUT_MILLIS);

    /** A copy with another leader timeout. */
    public PeerBounds withTimeout(int millis) {
        return new PeerBounds(messageBytesMax, waitingBytesMax, callsMax, millis);
    }

    /** The ticks without input after which a connection is dead: two leader timeouts, and at least a second. */
    long silentTurnsMax() {
        return 2L * Math.max(timeoutMillis, ReplicaLink.TIMEOUT_MILLIS) / PeerVerticle.TURN_MILLIS;
    }
}
