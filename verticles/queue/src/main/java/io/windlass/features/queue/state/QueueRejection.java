package io.windlass.features.queue.state;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Preconditions;
import java.util.List;

/** Reasons to refuse, in order of precedence. */
public enum QueueRejection implements Rejection {
    /** The topic does not exist, or was removed. */
    TOPIC_NOT_FOUND(1_801, 404, Retry.NEVER, "There is no such topic"),
    /** A topic was to be created, and exists. */
    TOPIC_EXISTS(1_840, 409, Retry.NEVER, "The topic exists already"),

    /** The topic has fewer partitions. */
    PARTITION_NOT_FOUND(1_802, 404, Retry.NEVER, "The topic has no such partition"),
    /** The topic has more partitions already. */
    PARTITIONS_CANNOT_SHRINK(1_803, 409, Retry.NEVER, "The number of partitions cannot decrease: create another topic"),
    /** Retention has removed the message. */
    OFFSET_EXPIRED(1_804, 410, Retry.NEVER, "The offset is out of range: retention has deleted the message"),
    /** The offset is beyond the end of the partition. */
    OFFSET_AHEAD(1_805, 422, Retry.NEVER, "The offset is out of range: it is beyond the end of the partition"),
    /** Only compaction removes messages of the topic. */
    TOPIC_ONLY_COMPACTED(1_841, 409, Retry.NEVER, "The topic is only compacted: add delete to cleanup.policy"),

    /** A producer with the same id has a newer epoch. */
    PRODUCER_FENCED(1_806, 409, Retry.NEVER, "The producer is fenced by a newer epoch"),
    /** The producer's sequence number is out of order. */
    MESSAGES_MISSING(1_807, 409, Retry.NEVER, "The producer's sequence number is out of order"),
    /** Another request has chosen the partition of an id, and has not stored its message. */
    MESSAGE_ID_TAKEN(1_845, 409, Retry.LATER, "Another request is sending this message_id to another partition"),
    /** The group does not exist. */
    GROUP_NOT_FOUND(1_808, 404, Retry.NEVER, "There is no such consumer group"),
    /** The operation is not allowed while the group has members. */
    GROUP_HAS_MEMBERS(1_809, 409, Retry.LATER, "The consumer group is not empty"),
    /** The group has too many members, or a member's metadata is too large. */
    GROUP_FULL(1_810, 409, Retry.LATER, "The consumer group has reached its maximum size"),
    /** The member never joined, or its session expired. */
    MEMBER_UNKNOWN(1_811, 404, Retry.NEVER, "The member is unknown to the consumer group"),
    /** Another process has taken the place of a static member. */
    MEMBER_FENCED(1_842, 409, Retry.NEVER, "Another consumer has the same group.instance.id"),

    /** The offsets of a topic stay while a member reads it. */
    GROUP_SUBSCRIBED(1_843, 409, Retry.LATER, "A member of the consumer group reads the topic"),

    /** The member has no protocol in common with the group. */
    PROTOCOL_DIFFERS(1_812, 409, Retry.NEVER, "The consumer group uses a different assignment strategy"),
    /** A rebalance is in progress, and the member must rejoin. */
    GROUP_REBALANCING(1_813, 409, Retry.LATER, "The consumer group is rebalancing"),
    /** The member's generation is stale. */
    GENERATION_OVER(1_814, 409, Retry.LATER, "The generation is stale: the consumer group has rebalanced"),
    /** The note beside an offset is longer than 4,096 characters. */
    NOTE_TOO_LARGE(1_815, 422, Retry.NEVER, "The offset metadata is too long"),
    /** The messages were claimed, or the partition reassigned, after they were read. */
    TAKEN_MEANWHILE(1_816, 409, Retry.SAME_ID, "The messages were delivered to another poll"),

    /** Two clients poll different topics under one member id, which would rebalance endlessly. */
    MEMBER_DOUBLED(1_817, 409, Retry.NEVER, "Another consumer uses this member id with a different subscription"),

    /** A message of Kafka's clients does not fit the memory for decoding. */
    MESSAGE_TOO_LARGE(
            1_818,
            413,
            Retry.NEVER,
            "The message is too large for HTTP: use a Kafka client," + " or raise batches in memory.parts"),
    /** Another producer has the transactional id, or none has had it for a week. */
    PRODUCER_UNKNOWN(1_860, 404, Retry.NEVER, "The producer id does not belong to the transactional id"),
    /** The transaction has not begun, or has ended in another way. */
    TRANSACTION_NOT_OPEN(1_861, 409, Retry.NEVER, "The producer has no open transaction"),
    /** Some logs lack the markers of the last transaction. */
    TRANSACTION_ENDING(1_862, 409, Retry.LATER, "The last transaction is still ending"),
    /** A transaction has too many partitions, or a partition too many transactions. */
    TRANSACTION_TOO_LARGE(1_863, 422, Retry.NEVER, "The transaction is beyond the limits of a partition or a log"),
    /** Compaction could not tell when the message may go. */
    KEY_MISSING(1_864, 422, Retry.NEVER, "The topic is compacted: give each message a key"),
    /** The topic has a lower limit than the node. */
    BATCH_TOO_LARGE(1_865, 413, Retry.NEVER, "The batch is larger than max.message.bytes of its topic");

    private final Terms terms;

    QueueRejection(int number, int status, Retry retry, String title) {
        this.terms = new Terms(number, status, retry, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }

    /** These rejections, and that of a conditional write. */
    public static List<Rejection> all() {
        return Preconditions.withRefusal(values());
    }
}
