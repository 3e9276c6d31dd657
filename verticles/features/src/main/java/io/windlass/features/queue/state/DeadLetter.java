package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.RecordTable;

/**
 * A message that a group did not acknowledge within its topic's delivery limit. The message stays
 * in its partition, and the group skips it.
 *
 * @param number the serial number of the dead letter
 * @param group the name of the group
 * @param deliveries the number of deliveries
 * @param reason why it was not acknowledged
 * @param diedAtNanos when it became a dead letter
 * @param endsAtNanos when this row is deleted; the message has expired by then
 */
public record DeadLetter(
        Id id, long number, String group, int deliveries, String reason, long diedAtNanos, long endsAtNanos) {
    static final RecordTable<Id, DeadLetter> ROWS = Topic.table(
            "dead-letters", Id.class, DeadLetter.class, row -> row.id().topic());

    private static final int NUMBER_BITS = 32;
    private static final long NUMBERS = (1L << NUMBER_BITS) - 1;

    /** Identifies a dead letter by group ({@code Group.Id.code}) and message position. */
    public record Id(Id128 group, int topic, int partition, long offset) {
        public Progress.Id progress() {
            return new Progress.Id(group, topic, partition);
        }
    }

    /** The sort key that orders dead letters by topic, then number. */
    static long place(int topic, long number) {
        return (long) topic << NUMBER_BITS | (number & NUMBERS);
    }

    long place() {
        return place(id.topic, number);
    }
}
