package io.windlass.features.queue.state;

import io.windlass.kernel.answer.Rejection;

/** Reasons to refuse, in order of precedence. */
public enum QueueRejection implements Rejection {
    /** The topic does not exist, or was removed. */
    TOPIC_NOT_FOUND(1_801, 404, Retry.NEVER, "There is no such topic"),
    /** The topic has fewer partitions. */
    PARTITION_NOT_FOUND(1_802, 404, Retry.NEVER, "The topic has no such partition"),
    /** The topic has more partitions already. */
    PARTITIONS_CANNOT_SHRINK(
            1_803, 409, Retry.NEVER, "A topic keeps its partitions: make another topic"),
    /** Retention has removed the message. */
    OFFSET_EXPIRED(1_804, 410, Retry.NEVER, "The message has expired"),
    /** The offset is beyond the end of the partition. */
    OFFSET_AHEAD(1_805, 422, Retry.NEVER, "The partition has no such offset yet"),
    /** A producer with the same id has a newer epoch. */
    PRODUCER_FENCED(1_806, 409, Retry.NEVER, "A newer producer has the same number"),
    /** The producer's sequence number is out of order. */
    MESSAGES_MISSING(1_807, 409, Retry.NEVER, "Earlier messages of the producer are missing"),
    /** The group does not exist. */
    GROUP_NOT_FOUND(1_808, 404, Retry.NEVER, "There is no such group"),
    /** The operation is not allowed while the group has members. */
    GROUP_HAS_MEMBERS(1_809, 409, Retry.LATER, "The group has members"),
    /** The group has too many members, or a member's metadata is too large. */
    GROUP_FULL(1_810, 409, Retry.LATER, "The group has no room for this member"),
    /** The member never joined, or its session expired. */
    MEMBER_UNKNOWN(1_811, 404, Retry.SAME_ID, "The group has no such member"),
    /** The member has no protocol in common with the group. */
    PROTOCOL_DIFFERS(1_812, 409, Retry.NEVER, "The group shares partitions in another way"),
    /** A rebalance is in progress, and the member must rejoin. */
    GROUP_REBALANCING(1_813, 409, Retry.LATER, "The group shares its partitions anew"),
    /** The member's generation is stale. */
    GENERATION_OVER(1_814, 409, Retry.LATER, "The group has shared its partitions anew"),
    /** The note beside an offset is longer than 4,096 characters. */
    NOTE_TOO_LARGE(1_815, 422, Retry.NEVER, "The note beside the offset is too long"),
    /** The messages were claimed, or the partition reassigned, after they were read. */
    TAKEN_MEANWHILE(1_816, 409, Retry.SAME_ID, "The messages were taken meanwhile"),

    /** Two clients poll different topics under one member id, which would rebalance endlessly. */
    MEMBER_DOUBLED(
            1_817, 409, Retry.NEVER, "Another program polls other topics as the same member");

    private final Terms terms;

    QueueRejection(int number, int status, Retry retry, String title) {
        this.terms = new Terms(number, status, retry, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }
}
