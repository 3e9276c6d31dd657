package io.windlass.server.admin;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.nodeapi.ApiForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides from {@code GET /v1/cluster} whether nodes may be stopped. */
final class StopCheck {
    private StopCheck() {}

    /** A sentence for each Raft group that would have no quorum, or no copy, without these nodes. */
    static List<String> obstacles(JsonObject cluster, List<String> stopped) throws VerbFailure {
        Map<String, Boolean> isUp = new TreeMap<>();
        ApiForms.objects(cluster, "nodes").forEach(node -> isUp.put(node.getString("name"), node.getBoolean("up")));
        if (!isUp.keySet().containsAll(stopped)) {
            throw new VerbFailure(ExitCode.USAGE, "the nodes are " + String.join(", ", isUp.keySet()));
        }
        List<JsonObject> groups = new ArrayList<>(ApiForms.objects(cluster, "partitions"));
        List<String> obstacles = new ArrayList<>(groups.isEmpty() ? List.of("the node is starting") : List.of());
        Optional.ofNullable(cluster.getJsonObject("placement")).ifPresent(groups::add);
        for (JsonObject group : groups) {
            String name =
                    group.containsKey("partition") ? "partition " + group.getString("partition") : "the placement";
            List<String> voters = group.getJsonArray("replicas").stream()
                    .map(Object::toString)
                    .toList();
            JsonArray missing = group.getJsonArray("missing", new JsonArray());
            long left = voters.stream()
                    .filter(node ->
                            isUp.getOrDefault(node, false) && !missing.contains(node) && !stopped.contains(node))
                    .count();
            if (group.getString("leader") == null) {
                obstacles.add(name + " has no leader");
            } else if (left <= voters.size() / 2) {
                obstacles.add(name + " would have " + left + " of " + voters.size() + " replicas");
            }
        }
        obstacles.addAll(onlyCopies(cluster, stopped));
        return obstacles;
    }

    private static List<String> onlyCopies(JsonObject cluster, List<String> stopped) {
        return ApiForms.objects(cluster, "switched_off").stream()
                .filter(one -> !one.getJsonArray("holders").isEmpty())
                .filter(one -> one.getJsonArray("holders").stream().allMatch(stopped::contains))
                .map(one ->
                        "the only copy of " + one.getString("group") + " would be down, since that group is switched"
                                + " off: keep the disk, and restart each node with systems=all")
                .distinct()
                .toList();
    }
}
