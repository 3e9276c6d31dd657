package io.windlass.kernel.placement;

/**
 * A node in the placement.
 *
 * @param zone the part of the site that fails together with it; empty if it names none
 * @param address its peer port as {@code host:port}, for nodes that lack it in their settings
 * @param number the lowest one from 1 that was free when it joined
 */
public record PlacedNode(String zone, String address, int number, State state) {
    /** The life of a node. */
    public enum State {
        /** It takes replicas. */
        ACTIVE,
        /** Its replicas move to other nodes. */
        LEAVING,
        /** It has no replica, and stops. */
        REMOVED
    }

    PlacedNode in(State other) {
        return new PlacedNode(zone, address, number, other);
    }
}
