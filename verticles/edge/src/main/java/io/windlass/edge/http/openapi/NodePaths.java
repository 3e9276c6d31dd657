package io.windlass.edge.http.openapi;

import java.util.List;

/** Describes the paths that every node has in addition to the endpoints of features. */
final class NodePaths {
    private static final String TEXT = "text/plain";

    static final List<DescribedPath> ALL =
            List.of(
                    path("GET /health/live", "Answers while it runs"),
                    path(
                            "GET /health/ready",
                            "Answers 200 when the node serves requests, else 503"),
                    path(
                            "GET /v1/info",
                            "Reads version, groups, partitions and limits of the node"),
                    path("GET /metrics", "Metrics for Prometheus").answers(200, TEXT),
                    path(
                                    "GET /v1/audit/digest",
                                    "Reads the digest of a partition's rows on this node")
                            .needs("partition"),
                    path(
                                    "GET /v1/stream",
                                    "Opens a WebSocket for requests, which the manual describes")
                            .answers(101, ""),
                    path("POST /v1/tokens", "Makes a short-lived token for a web page")
                            .needs("path"),
                    path(
                            "POST /v1/cluster/handover",
                            "Gives the partitions that this node leads to other nodes"),
                    path(
                                    "POST /v1/cluster/remove",
                                    "Removes a node that is gone from the partitions led here")
                            .needs("node"),
                    path(
                            "POST /v1/cluster/format",
                            "Lets events be written in the newest format that all nodes read"));

    private NodePaths() {}

    private static DescribedPath path(String endpoint, String summary) {
        return DescribedPath.of("node", endpoint, summary);
    }
}
