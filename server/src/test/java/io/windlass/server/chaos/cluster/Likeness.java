package io.windlass.server.chaos.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;

/** Checks that all nodes converge to the same rows. */
final class Likeness {

    private Likeness() {}

    /** Waits until all nodes have the same rows and position; returns that position. */
    static long await(Cluster cluster, int partition) {
        Await.until(
                () -> digests(cluster, partition),
                all -> all.stream().distinct().count() == 1);
        String position =
                cluster.client(1).get("/v1/audit/digest?partition=" + partition).at("/position");
        return Positions.of(position);
    }

    /**
     * Waits two minutes at most until no money is in transit; returns how many transfers, and
     * accounts with reserved money, are left.
     */
    static long openBranches(Client node) {
        try {
            return Await.until(() -> open(node), open -> open == 0);
        } catch (ConditionTimeoutException late) {
            return open(node);
        }
    }

    /** Counts the open transfers and reservations; a node that cannot answer yet counts as 1. */
    private static long open(Client node) {
        Got transit = node.get("/v1/audit/in-transit?consistency=strong");
        Got accounts = node.get("/v1/accounts?consistency=strong");
        if (transit.status() != 200 || accounts.status() != 200) {
            return 1;
        }
        long open = Long.parseLong(transit.at("/total"));
        for (JsonNode account : accounts.json().at("/accounts")) {
            open += account.at("/held").asText().equals("0.00")
                            && account.at("/incoming").asText().equals("0.00")
                    ? 0
                    : 1;
        }
        return open;
    }

    private static List<String> digests(Cluster cluster, int partition) {
        return cluster.nodes().stream()
                .map(node -> cluster.client(node).get("/v1/audit/digest?partition=" + partition))
                .map(Got::body)
                .toList();
    }

    /** Waits until all nodes are ready, without starting any. */
    static void awaitReady(Cluster cluster) {
        for (int node : cluster.nodes()) {
            Await.untilAsserted(() -> cluster.client(node).get("/health/ready").expect(200));
        }
    }

    /** Waits until no node misses a replica. */
    static void awaitSound(Cluster cluster) {
        for (int node : cluster.nodes()) {
            Await.until(() ->
                    cluster.client(node).get("/metrics").body().contains("windlass_partitions_under_replicated 0"));
        }
    }
}
