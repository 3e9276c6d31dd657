package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.files.RemoteDisk;
import io.windlass.edge.node.routing.GroupFounder;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.Groups;
import io.windlass.server.config.PartitionGroup;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Knows which groups exist in the cluster. A node may not have heard of one yet, so it asks the others. Any thread. */
public record ClusterGroups(NodePartitions partitions, Groups groups, Optional<PeerNetwork> peers)
        implements GroupFounder {
    @Override
    public void found(String group) {
        partitions.foundMissing(group);
    }

    @Override
    public Future<List<Integer>> unfounded(String name) {
        Optional<PartitionGroup> group = groups.named(name);
        if (group.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return partitions
                .has(group.get())
                .compose(
                        isHere -> isHere || peers.isEmpty() ? Future.succeededFuture(isHere) : isElsewhere(group.get()))
                .map(exists -> exists ? List.of() : List.copyOf(group.get().numbers()));
    }

    /**
     * After a restore, one node alone has the groups. So a majority decides only if no further node answers, and no
     * node has ever reported the group.
     */
    private Future<Boolean> isElsewhere(PartitionGroup group) {
        List<String> others = List.copyOf(peers.orElseThrow().others());
        AtomicInteger denialsLeft = new AtomicInteger((others.size() + 1) / 2);
        Promise<Boolean> exists = Promise.promise();
        List<Future<byte[]>> answers = others.stream()
                .map(node -> RemoteDisk.peek(
                                peers.get().calls(PeerLink.FILES), node, GroupCounts.FILE, GroupCounts.BYTES_MAX)
                        .onSuccess(file -> {
                            boolean isListed = new String(file, StandardCharsets.UTF_8).contains(group.name() + "=");
                            if (isListed) {
                                exists.tryComplete(true);
                            } else {
                                denialsLeft.decrementAndGet();
                            }
                        }))
                .toList();
        Future.join(answers).onComplete(all -> {
            boolean isSeen = partitions.placement().seen().has(group.kind());
            if (all.succeeded() || (denialsLeft.get() <= 0 && !isSeen)) {
                exists.tryComplete(false);
            } else {
                List<String> silent = others.stream()
                        .filter(node -> answers.get(others.indexOf(node)).failed())
                        .toList();
                exists.tryFail("the partition group " + group.name() + " may be on node " + String.join(" or ", silent)
                        + ", which does not answer: start that node, or retry");
            }
        });
        return exists.future();
    }
}
