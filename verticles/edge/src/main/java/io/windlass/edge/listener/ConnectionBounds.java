package io.windlass.edge.listener;

/**
 * The connection limits, over all servers of a node.
 *
 * @param all the total limit
 * @param ofAddress the limit per client address
 */
public record ConnectionBounds(int all, int ofAddress) {
    /** The limits for a port of another system than the wallet, which keeps an eighth. */
    public ConnectionBounds leavingReserve() {
        return new ConnectionBounds(all - all / 8, ofAddress);
    }

    /** The limits for streams, which leave an eighth to requests, also where all clients come through one proxy. */
    public ConnectionBounds ofStreams() {
        return new ConnectionBounds(all - all / 8, ofAddress - ofAddress / 8);
    }
}
