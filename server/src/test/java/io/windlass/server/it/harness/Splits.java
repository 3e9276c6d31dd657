package io.windlass.server.it.harness;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;

/** Splits the groups of a node as an operator does. */
public final class Splits {
    private Splits() {}

    /** Doubles a group to {@code count} partitions, and returns when the node serves them. */
    public static void split(Client node, String group, int count) {
        Await.until(() -> request(node, group, count), got -> got.status() != 503)
                .expect(202);
        await(node, group, count);
    }

    public static Got request(Client node, String group, int count) {
        return node.post("/v1/cluster/partitions", "{\"group\":\"" + group + "\",\"count\":" + count + "}");
    }

    public static void await(Client node, String group, int count) {
        Await.until(() -> count(node, group) == count);
    }

    public static int count(Client node, String group) {
        for (JsonNode one : node.get("/v1/info").expect(200).json().path("groups")) {
            if (one.path("name").asText().equals(group)) {
                return one.path("partitions").asInt();
            }
        }
        return 0;
    }

    /** Opens accounts with 3 KB of metadata, so that the departed ones of a split fill files. */
    public static void crowd(Client node, int accounts) {
        String account = "{\"currency\":\"USD\",\"metadata\":{\"a\":\"%s\",\"b\":\"%<s\",\"c\":\"%<s\"}}"
                .formatted("n".repeat(1_000));
        for (int i = 0; i < accounts; i++) {
            node.put("/v1/accounts/idle-" + i, account).expect(201);
        }
    }

    /** Returns when the partitions have at most a rest of their departed accounts in memory. */
    public static void awaitArchival(Client node) {
        Await.until(() -> node.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("windlass_table_rows") && line.contains("departed-accounts"))
                .allMatch(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))) < 64));
    }
}
