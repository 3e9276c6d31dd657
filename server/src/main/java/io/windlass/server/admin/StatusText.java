package io.windlass.server.admin;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.TextTable;
import io.windlass.server.nodeapi.ApiForms;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The status of a node as tables. Members that a released version lacks are left out. */
final class StatusText {
    private static final double GIBIBYTE = 1 << 30;

    private StatusText() {}

    static String of(JsonObject status) {
        JsonObject node = status.getJsonObject("node");
        JsonObject cluster = status.getJsonObject("cluster", new JsonObject());
        TextTable summary = summary(status, node);
        for (JsonObject one : ApiForms.objects(cluster, "partitions")) {
            if (!one.getJsonArray("missing", new JsonArray()).isEmpty()) {
                summary.add("missing", "partition " + one.getValue("partition") + " on " + words(one, "missing"));
            }
        }
        String text = summary + "\n\n" + partitions(node, cluster);
        return ApiForms.objects(cluster, "nodes").size() > 1 ? text + "\n\n" + nodes(cluster) : text;
    }

    private static TextTable summary(JsonObject status, JsonObject node) {
        String commit = node.containsKey("commit") ? " (commit " + node.getValue("commit") + ")" : "";
        TextTable table = new TextTable("node", node.getValue("node_id") + " at " + status.getValue("address"))
                .add("state", status.getBoolean("ready") ? "ready" : "not ready: " + status.getValue("detail"))
                .add("version", node.getValue("version") + commit)
                .add("format", node.getValue("format"))
                .add("systems", words(node, "systems"));
        if (node.containsKey("disk")) {
            double free = node.getJsonObject("disk").getLong("free_bytes") / GIBIBYTE;
            table.add("disk", String.format(Locale.ROOT, "%.1f GiB free", free));
        }
        for (JsonObject refused : ApiForms.objects(node, "refusing_writes")) {
            table.add("refusing", refused.getValue("system") + ": " + refused.getValue("detail"));
        }
        for (JsonObject replica : ApiForms.objects(node, "partitions")) {
            if (replica.containsKey("failure")) {
                table.add("failed", "partition " + replica.getValue("partition") + ": " + replica.getValue("failure"));
            }
        }
        return table;
    }

    private static TextTable partitions(JsonObject node, JsonObject cluster) {
        Map<Object, JsonObject> local = new HashMap<>();
        ApiForms.objects(node, "partitions").forEach(one -> local.put(one.getValue("partition"), one));
        TextTable table = new TextTable("PARTITION", "GROUP", "LEADER", "REPLICAS", "ROLE", "POSITION");
        for (JsonObject one : ApiForms.objects(cluster.containsKey("partitions") ? cluster : node, "partitions")) {
            JsonObject here = local.getOrDefault(one.getValue("partition"), new JsonObject());
            table.add(
                    one.getValue("partition"),
                    one.getValue("group"),
                    one.getValue("leader"),
                    words(one, "replicas"),
                    here.getValue("role"),
                    here.getValue("position"));
        }
        return table;
    }

    private static TextTable nodes(JsonObject cluster) {
        TextTable table = new TextTable("NODE", "STATE", "VERSION");
        for (JsonObject one : ApiForms.objects(cluster, "nodes")) {
            table.add(one.getValue("name"), one.getBoolean("up") ? "up" : "down", one.getValue("version"));
        }
        return table;
    }

    /** The items of a list with commas between them, or a dash. */
    static String words(JsonObject parent, String list) {
        JsonArray items = parent.getJsonArray(list, new JsonArray());
        return items.isEmpty() ? "-" : items.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
