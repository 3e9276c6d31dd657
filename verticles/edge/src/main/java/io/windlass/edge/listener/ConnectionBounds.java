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
}
