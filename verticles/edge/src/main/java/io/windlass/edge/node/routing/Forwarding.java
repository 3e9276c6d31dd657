package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.Codecs;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends commands to the leader of their partition. Any thread.
 *
 * @param peers the other nodes
 * @param codecs encodes commands and replies
 * @param callers returns replies to the calling loop
 * @param format the format that the cluster writes
 */
record Forwarding(PeerCalls peers, Codecs codecs, ReplyMailboxes callers, ClusterFormat format) {
    /** Creates the instance for a standalone node. */
    static Forwarding none(ReplyMailboxes callers) {
        return new Forwarding(
                PeerCalls.NONE, new Codecs(List.of(), List.of()), callers, new ClusterFormat(FormatFeature.NEWEST));
    }

    /** Creates the instance for a cluster node. */
    static Forwarding between(PeerCalls peers, List<Feature<?>> features, ReplyMailboxes callers) {
        List<Feature<?>> all = new ArrayList<>(features);
        all.add(FormatFeature.ONLY);
        all.add(ExportFeature.ONLY);
        features.stream()
                .map(Feature::group)
                .distinct()
                .map(IdempotencyFeature::new)
                .forEach(all::add);
        Codecs codecs = new Codecs(all, List.of(RoutingRejection.values()));
        return new Forwarding(peers, codecs, callers, new ClusterFormat(Formats.FIRST));
    }

    /**
     * Submits {@code commands} in order to the partition's leader, local or remote.
     *
     * @param onReplies called on the loop that makes this call, with a reply for each
     */
    <S> void deliver(
            Feature<S> feature,
            PartitionVerticle partition,
            List<Command<S>> commands,
            Consumer<List<Reply>> onReplies) {
        // The open batch leaves first, which keeps the order of commands.
        sendBatch(partition);
        ListedCommands<S> listed = new ListedCommands<>(feature, codecs, commands);
        Runnable onDone = () -> onReplies.accept(listed.replies());
        new CommandDelivery(partition, peers, listed, callers.home(), onDone).start();
    }

    /** Submits a single command. Those of one turn for another node travel as one {@link ForwardBatch}. */
    <S> void deliver(Feature<S> feature, PartitionVerticle partition, Command<S> command, Consumer<Reply> onReply) {
        if (!command.isBatchable() || partition.leadership().isHere()) {
            deliver(feature, partition, List.of(command), replies -> onReply.accept(replies.get(0)));
            return;
        }
        Map<PartitionVerticle, ForwardBatch<?>> batches = callers.batches();
        ForwardBatch<?> batch = batches.get(partition);
        if (batch == null || !batch.offer(feature, command, onReply)) {
            sendBatch(partition);
            batch = new ForwardBatch<>(feature);
            batch.offer(feature, command, onReply);
            batches.put(partition, batch);
            callers.home().put(() -> sendBatch(partition));
        }
    }

    private void sendBatch(PartitionVerticle partition) {
        ForwardBatch<?> batch = callers.batches().remove(partition);
        if (batch != null) {
            batch.send(this, partition);
        }
    }
}
