package io.windlass.edge.http.openapi;

import io.windlass.kernel.field.Glossary;

/** The details of the {@link NodePaths}. */
final class NodeGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    GET /health/ready: After a start, transfers are served as soon as the accounts are loaded, but \
                    the node is ready only when all groups are. refusing_writes lists the systems that lack memory \
                    or disk, with the remedy.
                    GET /health/ready?system: The system whose writes must be admitted, such as queue.
                    GET /v1/info: memory has the use of each part, and names the largest holders only to a key that \
                    runs the cluster. Their sizes are estimates.
                    POST /v1/tokens: A retry with the same Idempotency-Key gets the first token while that is valid. \
                    After that, and while money has no leader, it gets a new one.
                    POST /v1/tokens?path: A path that the token may call, with everything below it; up to 16.
                    POST /v1/tokens?user: The end user whom the token stands for.
                    POST /v1/tokens?scope: read, write or score, joined by +.
                    POST /v1/tokens?seconds: The lifetime: 600 by default, 3,600 at most.
                    POST /v1/tokens/renew: Send it with the new token. A node that serves no stream of the older one \
                    answers 404.
                    POST /v1/tokens/renew?previous: The older token.
                    GET /v1/cluster: Shows the cluster as this node sees it. Each of nodes has name, up, zone, \
                    version (null while it is down), and leaving during its removal. Each of partitions has its \
                    leader or null, the replicas that vote, and those of them that are missing: down, sick or far \
                    behind. switched_off has the partitions of groups that are switched off, with the running nodes \
                    that have their files as holders. Each of the remaining moves has the state waiting, copying or \
                    switched_off, and a percent that counts log entries; from or to is null if the number of \
                    replicas changes. rebalancing is true until all moves and removals have ended. Each of splits \
                    has the state requested, draining, forking, waiting (for another attempt to drain) or failed. \
                    placement has the version, leader and replicas of the placement's own Raft group, and is missing \
                    without placement.
                    POST /v1/cluster/rebalance: Answers with the moves. It gets 503, which names the node, while one \
                    is down or has another peers.replicas.
                    POST /v1/cluster/rebalance?dry_run: Only lists the moves, with the status 200.
                    POST /v1/cluster/partitions: The body has the group and the new count. A node that lacks the \
                    heap or the disk for the split makes it fail with 507, also in a dry run.
                    POST /v1/cluster/partitions?dry_run: Only checks the split, and estimates its effect from \
                    samples of the rows and of recent transfers. Without such transfers, crossing_percent and \
                    ceiling_percent are missing. helps is false if the largest partition would keep over 80% of its \
                    size, or if the ceiling is not above 100 and no further node could take a partition.
                    POST /v1/cluster/handover: The node regains its partitions after five minutes.
                    POST /v1/cluster/remove?node: The name of the node.
                    POST /v1/cluster/remove?dry_run: Only lists the moves.
                    POST /v1/cluster/remove?force: Removes it even if fewer nodes than peers.replicas are left, or \
                    they lack memory or the data of a group that is switched off.
                    """);

    private NodeGlossary() {}
}
