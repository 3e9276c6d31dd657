package io.windlass.kernel.placement;

/**
 * A node in the placement.
 *
 * @param zone the part of the site that fails together with it; empty if it names none
 */
public record PlacedNode(String zone, State state) {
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
        return new PlacedNode(zone, other);
    }
}
