package io.windlass.edge.cluster;

import io.windlass.edge.listener.Address;
import java.util.Optional;

/** The state of this node's data, which its peers check. Any thread. */
final class OwnData {
    private volatile String cluster = "";
    private volatile boolean isPlaced;
    private volatile Optional<Address> broker = Optional.empty();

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

    /** The address that the node advertises to Kafka's clients. */
    Optional<Address> broker() {
        return broker;
    }

    void broker(Address address) {
        broker = Optional.of(address);
    }
}
