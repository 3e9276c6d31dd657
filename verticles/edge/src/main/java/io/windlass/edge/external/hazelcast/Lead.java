package io.windlass.edge.external.hazelcast;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The leader of a partition in one term.
 *
 * @param term the Raft term, which has at most one leader
 * @param node the node's name
 * @param version the version of the leader's placement; 0 for none
 * @param replicas the nodes to which that assigns the partition
 */
record Lead(int term, String node, long version, List<String> replicas) {
    /** A text, because Vert.x would share an object with the name of its class. */
    String shared() {
        return JsonObject.of("term", term, "node", node, "version", version, "replicas", new JsonArray(replicas))
                .encode();
    }

    static Lead of(String text) {
        JsonObject shared = new JsonObject(text);
        return new Lead(
                shared.getInteger("term"),
                shared.getString("node"),
                shared.getLong("version", 0L),
                shared.getJsonArray("replicas", new JsonArray()).stream()
                        .map(String::valueOf)
                        .toList());
    }

    /** The leader of the higher term, or the same one with a newer placement. */
    Lead later(Lead other) {
        return other.term > term || (other.term == term && other.version > version) ? other : this;
    }
}
