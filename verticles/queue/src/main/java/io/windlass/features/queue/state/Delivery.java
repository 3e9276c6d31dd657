package io.windlass.features.queue.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;

/**
 * The one row of a message that a group was given and has not acknowledged. The spans of its {@link Progress} are the
 * schedule of the open rows.
 *
 * <pre>
 *   waiting --poll--> out --last nack or timeout--> dead
 *      ^---nack, leave--'                             |
 *      ^------------------redrive---------------------'
 * </pre>
 *
 * <p>The components from {@code number} to {@code endsAtNanos} describe a dead letter. Format 3 has only those rows.
 *
 * @param number the serial number of a dead letter; 0 for an open message
 * @param group the name of the group
 * @param endsAtNanos when this row is deleted; the message has expired by then
 * @param key see {@link OpenKeys.Keyed}
 * @param receipt the number of the poll that took it last
 * @param holder the hashed id of the member that has it; 0 for none
 */
public record Delivery(
        Id id,
        long number,
        String group,
        int deliveries,
        String reason,
        long diedAtNanos,
        long endsAtNanos,
        @Since(4) long key,
        @Since(4) int receipt,
        @Since(4) long holder) {
    static final RecordTable<Id, Delivery> ROWS = RecordTable.of("dead-letters", Id.class, Delivery.class);

    /** Identifies a row by group ({@code Group.Id.code}) and message position. */
    public record Id(Id128 group, int topic, int partition, long offset) {
        public Progress.Id progress() {
            return new Progress.Id(group, topic, partition);
        }
    }

    public static Delivery open(Id id, long key, int receipt, long holder) {
        return new Delivery(id, 0, "", 0, "", 0, 0, key, receipt, holder);
    }

    public static long holderOf(String member) {
        return Hashes.ofTenantText(0, member).low() | 1;
    }

    public Delivery waiting() {
        return open(id, key, receipt, 0);
    }

    public boolean isDead() {
        return number != 0;
    }
}
