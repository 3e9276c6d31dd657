package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.Replies;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Replies that the node generates without a partition. */
final class NodeReplies {
    /** The node is overloaded. */
    static final Unavailable FULL =
            new Unavailable(Reason.OVERLOADED, "too many requests waiting: send the same request again later");

    /** This node does not lead the partition. */
    static final Unavailable NOT_HERE =
            new Unavailable(Reason.NO_LEADER, "another node leads the partition: send the same request again");

    /**
     * This node has no replica of the partition. Clients see it only when a replica has just moved.
     */
    static final Unavailable ELSEWHERE = new Unavailable(
            Reason.REPLICA_BEHIND, "the partition has moved to another node: send the same request again");

    private NodeReplies() {}

    static Reply full() {
        Shed.COMMANDS.add();
        return Reply.of(FULL);
    }

    /** Returns {@code count} overload replies. */
    static List<Reply> full(int count) {
        return Collections.nCopies(count, full());
    }

    /** The reply after an unexpected exception. */
    static Reply failed() {
        return Reply.of(Unavailable.FAILED);
    }

    /** Returns {@code count} failure replies. */
    static List<Reply> failed(int count) {
        return Collections.nCopies(count, failed());
    }

    static Reply starting() {
        return Replies.unavailable(Reason.STARTING, "the node is starting");
    }

    /** Some node cannot read what the request would write. */
    static Reply tooNew() {
        return Reply.of(FormatFeature.TOO_NEW);
    }

    /** The same reply for each request of a batch. */
    static List<Reply> repeated(int count, Reply reply) {
        return Collections.nCopies(count, reply);
    }

    static Reply behind() {
        return behind("this node does not have the requested position yet: retry, or ask another node");
    }

    static Reply behind(String detail) {
        return Replies.unavailable(Reason.REPLICA_BEHIND, detail);
    }

    /** The reason why the replica here has not served a read. */
    static Reply unread(PartitionVerticle partition) {
        return partition.staleness().isStale()
                ? Reply.of(Unavailable.OUT_OF_SYNC)
                : outage(partition).map(Reply::of).orElseGet(NodeReplies::behind);
    }

    /** This node has no replica of a partition, whose number the reply has as its position. */
    static Reply elsewhere(int partition) {
        return new Reply(ELSEWHERE, List.of(new Position(partition, 0)), false);
    }

    /** The ids of one request live in several partitions. */
    static Reply across() {
        return Reply.of(Answer.rejected(RoutingRejection.NOT_SUPPORTED_ACROSS_PARTITIONS));
    }

    static Optional<Unavailable> outage(PartitionVerticle partition) {
        return partition.outage().map(reason -> new Unavailable(Reason.NO_LEADER, reason));
    }
}
