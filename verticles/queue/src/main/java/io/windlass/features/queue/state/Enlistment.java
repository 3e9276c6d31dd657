package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a producer's newest transaction that lies in this log. It outlasts the transaction,
 * so that a late request cannot open one that nobody would end.
 *
 * @param lanes those that have its messages
 * @param offsets the offsets that it commits
 * @param endsAtNanos when this row is deleted; never while the transaction is open
 */
public record Enlistment(
        Id id,
        int epoch,
        long serial,

        @Property(value = "The lanes.", max = Enlistment.LANES_MAX)
        List<TopicPartition.Id> lanes,

        @Property(value = "The offsets.", max = Enlistment.OFFSETS_MAX)
        List<Progress.Id> offsets,

        long endsAtNanos) {
    static final RecordTable<Id, Enlistment> ROWS = RecordTable.of("enlistments", Id.class, Enlistment.class);

    static final int LANES_MAX = 2_000;

    /** The most offsets that a transaction commits in one log. */
    public static final int OFFSETS_MAX = 1_000;

    public static final long IDLE_NANOS = 86_400_000_000_000L;
    private static final long OPEN = Long.MAX_VALUE;

    /** Identifies a producer. */
    public record Id(@Tenant int tenant, long producer) {}

    public static Enlistment open(Id id, int epoch, long serial) {
        return new Enlistment(id, epoch, serial, List.of(), List.of(), OPEN);
    }

    public static Enlistment closed(Id id, int epoch, long serial, long nowNanos) {
        return new Enlistment(id, epoch, serial, List.of(), List.of(), nowNanos + IDLE_NANOS);
    }

    public boolean isOpen() {
        return endsAtNanos == OPEN;
    }

    Enlistment with(List<TopicPartition.Id> moreLanes, List<Progress.Id> moreOffsets) {
        return new Enlistment(
                id,
                epoch,
                serial,
                Stream.concat(lanes.stream(), moreLanes.stream()).toList(),
                Stream.concat(offsets.stream(), moreOffsets.stream()).distinct().toList(),
                endsAtNanos);
    }
}
