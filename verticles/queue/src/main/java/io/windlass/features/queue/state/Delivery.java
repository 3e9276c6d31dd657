package io.windlass.features.queue.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import java.util.Optional;

/**
 * The one row of a message that a group has opened and not acknowledged.
 *
 * <pre>
 *   WAITING or RETURNED --poll--> OUT --last nack or timeout--> dead --redrive--> WAITING
 *                                  |--nack or timeout--> WAITING
 *                                  |--nack with a delay--> DELAYED --its end--> WAITING
 *                                  '--leave--> RETURNED
 * </pre>
 *
 * @param number the serial number of a dead letter; 0 for an open message
 * @param group the name of a dead letter's group
 * @param endsAtNanos when the message of a dead letter has expired, unless the retention is raised meanwhile
 * @param key see {@link Keyed}
 * @param receipt the number of the poll that took it last
 * @param holder the hashed id of the member that took it last; 0 for none
 * @param visibleAtNanos the end of the visibility timeout or of the delay
 * @param stage empty for a dead letter, and for a message that {@link Spans} describe
 * @param isLast whether a failure of this delivery makes it a dead letter
 * @param isRedriven whether it was a dead letter, and so does not hold back the committed offset
 * @param replaced the delivery before the last lease, if the message had one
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
        @Since(4) long holder,
        @Since(5) long visibleAtNanos,
        @Since(5) Optional<Stage> stage,
        @Since(5) boolean isLast,
        @Since(5) boolean isRedriven,
        @Since(5) Optional<Replaced> replaced) {
    static final RecordTable<Id, Delivery> ROWS = RecordTable.of("dead-letters", Id.class, Delivery.class);

    /** Identifies a row by group ({@code Group.Id.code}) and message position. */
    public record Id(Id128 group, int topic, int partition, long offset) {
        public Progress.Id progress() {
            return new Progress.Id(group, topic, partition);
        }
    }

    /** The numbers in the receipt of an earlier delivery. */
    public record Replaced(int deliveries, int receipt) {}

    /** The states of an open message. */
    public enum Stage implements StoredCode {
        /** A poll may take it. */
        @Code(1)
        WAITING,
        /** The same, but its last delivery does not count as an attempt. */
        @Code(2)
        RETURNED,
        /** A member works on it. */
        @Code(3)
        OUT,
        /** It waits for the delay of a nack. */
        @Code(4)
        DELAYED;

        boolean isTimed() {
            return this == OUT || this == DELAYED;
        }
    }

    /** Creates the row of a message that has had no attempt. */
    public static Delivery waiting(Id id, long key, boolean isRedriven) {
        return new Delivery(
                id, 0, "", 0, "", 0, 0, key, 0, 0, 0, Optional.of(Stage.WAITING), false, isRedriven, Optional.empty());
    }

    public static long holderOf(String member) {
        return Hashes.ofTenantText(0, member).low() | 1;
    }

    /** Returns a copy that is out with {@code member} for its next attempt. */
    public Delivery leased(int poll, long member, long untilNanos, int deliveriesMax) {
        int attempt = attempts() + 1;
        return new Delivery(
                id,
                0,
                "",
                attempt,
                "",
                0,
                0,
                key,
                poll,
                member,
                untilNanos,
                Optional.of(Stage.OUT),
                attempt >= deliveriesMax,
                isRedriven,
                deliveries == 0 ? Optional.empty() : Optional.of(new Replaced(deliveries, receipt)));
    }

    /** Undoes a lease whose poll has not delivered the message, so that its earlier receipt counts again. */
    public Delivery undelivered() {
        Replaced before = replaced.orElse(new Replaced(0, 0));
        boolean wasReturned = before.deliveries == deliveries;
        return new Delivery(
                id,
                0,
                "",
                before.deliveries,
                "",
                0,
                0,
                key,
                before.receipt,
                0,
                0,
                Optional.of(wasReturned ? Stage.RETURNED : Stage.WAITING),
                wasReturned && isLast,
                isRedriven,
                Optional.empty());
    }

    public Delivery in(Stage next, long untilNanos) {
        return with(key, Optional.of(next), untilNanos);
    }

    public Delivery withKey(long hash) {
        return with(hash, stage, visibleAtNanos);
    }

    private Delivery with(long hash, Optional<Stage> next, long until) {
        return new Delivery(
                id, 0, "", deliveries, "", 0, 0, hash, receipt, holder, until, next, isLast, isRedriven, replaced);
    }

    /** The deliveries that count towards {@code max_deliveries}. */
    public int attempts() {
        return is(Stage.RETURNED) ? deliveries - 1 : deliveries;
    }

    public boolean is(Stage wanted) {
        return stage.equals(Optional.of(wanted));
    }

    /** Whether its stage ends at {@code visibleAtNanos}. */
    public boolean isTimed() {
        return stage.filter(Stage::isTimed).isPresent();
    }

    public boolean isDead() {
        return number != 0;
    }
}
