package io.windlass.edge.cluster;

/** The state of this node's data, which its peers check. Any thread. */
final class OwnData {
    private volatile String cluster = "";
    private volatile boolean isPlaced;

    /** The id of the cluster that the data belongs to; empty for no data. */
    String cluster() {
        return cluster;
    }

    void cluster(String id) {
        cluster = id;
    }

    /** Whether a node with data of the cluster {@code id} may work with this one. */
    boolean fits(String id) {
        String own = cluster;
        return id.isEmpty() || own.isEmpty() || id.equals(own);
    }

    /** Whether the node has a placement. */
    boolean isPlaced() {
        return isPlaced;
    }

    void placed() {
        isPlaced = true;
    }
}
