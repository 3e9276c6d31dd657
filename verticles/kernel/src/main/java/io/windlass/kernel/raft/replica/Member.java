package io.windlass.kernel.raft.replica;

import io.microraft.RaftEndpoint;

/**
 * A member of a replication group.
 *
 * @param id {@code <node>/<incarnation>}; the incarnation is chosen at random when a data directory
 *     is formatted, so that a node with an empty disk is a new member
 */
public record Member(String id) implements RaftEndpoint {
    /** The node name in a member id. */
    public static String node(String id) {
        return id.substring(0, id.lastIndexOf('/'));
    }

    @Override
    public Object getId() {
        return id;
    }
}
