package io.windlass.edge.http.openapi;

import java.util.List;

/** Describes the paths that every node has in addition to the endpoints of features. */
final class NodePaths {
    private static final String TEXT = "text/plain";

    static final List<DescribedPath> ALL = List.of(
            path("GET /health/live", "Liveness probe: answers 200 while the process runs"),
            path(
                            "GET /health/ready",
                            "Readiness probe: answers 200 when the node serves requests,"
                                    + " else 503;"
                                    + " with a system, 507 while that refuses writes")
                    .may("system"),
            path("GET /v1/info", "Reads version, groups, partitions and limits of the node"),
            path("GET /metrics", "Metrics for Prometheus").answers(200, TEXT),
            path("GET /v1/audit/digest", "Reads the digest of a partition's rows on this node")
                    .needs("partition")
                    .granted("read"),
            path("GET /v1/stream", "Opens a WebSocket for requests, which the manual describes")
                    .answers(101, "")
                    .granted(DescribedPath.ANY_KEY),
            path("POST /v1/tokens", "Creates a short-lived token for a web page or an end user")
                    .may("path", "user", "scope", "seconds")
                    .granted(DescribedPath.ANY_KEY),
            path("POST /v1/tokens/renew", "Lets the streams of an older token go on under this one")
                    .needs("previous")
                    .granted(DescribedPath.ANY_KEY),
            path("GET /v1/whoami", "Reads the tenant and the grants of the caller")
                    .granted(DescribedPath.ANY_KEY),
            path("GET /v1/cluster", "Reads the nodes, replicas, leaders and moves")
                    .granted("read"),
            path("POST /v1/cluster/rebalance", "Spreads the replicas evenly over the nodes")
                    .answers(202, DescribedPath.JSON)
                    .may("dry_run")
                    .granted("operate"),
            path("POST /v1/cluster/partitions", "Splits every partition of a group in two")
                    .takes(DescribedPath.JSON)
                    .answers(202, DescribedPath.JSON)
                    .may("dry_run")
                    .granted("operate"),
            path("POST /v1/cluster/handover", "Transfers the leadership of this node's partitions to" + " other nodes")
                    .granted("operate"),
            path("POST /v1/cluster/clock", "Confirms the system's time: this node takes it, and deletes by it")
                    .granted("operate"),
            path("POST /v1/cluster/remove", "Takes a node out of the cluster")
                    .needs("node")
                    .may("dry_run", "force")
                    .granted("operate"),
            path("POST /v1/cluster/format", "Finalizes an upgrade: enables the newest format that all" + " nodes read")
                    .granted("operate"));

    private NodePaths() {}

    private static DescribedPath path(String endpoint, String summary) {
        return DescribedPath.of("node", endpoint, summary).granted(DescribedPath.PUBLIC);
    }
}
