package io.windlass.edge.cluster;

/**
 * The links between nodes that belong to no partition. A partition's link has its number, from 1.
 */
public enum PeerLink {
    FILES(-9),
    SIGNALS(0),
    LOCATIONS(-1),
    SAMPLES(-2),
    METRICS_API(-3),
    PARTITION_LOCATIONS(-6),
    PLACEMENT(-4),
    PLACEMENT_LOG(-5),
    SPLITS(-10),
    SEALING(-13);

    private final int number;

    PeerLink(int number) {
        this.number = number;
    }

    /** The number of the link on the wire; never changed or reused. */
    public int number() {
        return number;
    }
}
