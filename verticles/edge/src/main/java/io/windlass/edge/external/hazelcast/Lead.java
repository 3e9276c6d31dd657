package io.windlass.edge.external.hazelcast;

import io.vertx.core.json.JsonObject;

/**
 * The leader of a partition in one term.
 *
 * @param term the Raft term, which has at most one leader
 * @param node the node's name
 */
record Lead(int term, String node) {
    /** Converts to JSON, because the shared map accepts only types that Vert.x can serialize. */
    JsonObject shared() {
        return JsonObject.of("term", term, "node", node);
    }

    static Lead of(JsonObject shared) {
        return new Lead(shared.getInteger("term"), shared.getString("node"));
    }

    /** The leader of the higher term. */
    Lead later(Lead other) {
        return other.term > term ? other : this;
    }
}
