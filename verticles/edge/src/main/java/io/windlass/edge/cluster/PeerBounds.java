package io.windlass.edge.cluster;

/**
 * The limits of messages and calls between two nodes.
 *
 * @param messageBytesMax the longest message, request or answer
 * @param waitingBytesMax the send queue limit per connection; further frames are dropped
 * @param callsMax how many requests to a node may wait for their answers
 */
public record PeerBounds(int messageBytesMax, long waitingBytesMax, int callsMax) {
    /** The defaults: a message may be twice the largest Raft append. */
    public static final PeerBounds USUAL = new PeerBounds(16 << 20, 64L << 20, 65_536);
}
