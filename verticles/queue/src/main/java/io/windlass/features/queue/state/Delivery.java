package io.windlass.features.queue.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import java.util.Optional;

/**
 * An open message: one that a group has taken up and not finished. The README of the module draws its life.
 *
 * @param attempt its latest delivery
 * @param abandoned the number of its deliveries that ended by a timeout or a leave
 * @param key see {@link Keyed}
 * @param isRedriven whether it was a dead letter, and so does not hold back the committed offset
 * @param replaced the delivery before the latest, in case the poll that has leased it gives no answer
 */
public record Delivery(
        Id id, Stage stage, Attempt attempt, int abandoned, long key, boolean isRedriven, Optional<Replaced> replaced) {
    static final RecordTable<Id, Delivery> ROWS = RecordTable.of("open-messages", Id.class, Delivery.class);

    /** A leave costs no attempt until the message has been abandoned so often. */
    static final int FREE_RETURNS = 3;

    /** Identifies a row by group ({@code Group.Id.code}) and message position. */
    public record Id(Id128 group, int topic, int partition, long offset) {
        public Progress.Id progress() {
            return new Progress.Id(group, topic, partition);
        }
    }

    /**
     * One delivery to a member.
     *
     * @param number from 1; 0 before the first delivery
     * @param receipt the number of its poll
     * @param holder the hashed id of its member; 0 for none
     * @param untilNanos the end of its visibility timeout, or of the delay after it
     * @param isLast whether its failure makes the message a dead letter
     */
    public record Attempt(int number, int receipt, long holder, long untilNanos, boolean isLast) {}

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
        DELAYED
    }

    /** Creates the row of a message that has had no attempt. */
    public static Delivery waiting(Id id, long key, boolean isRedriven) {
        return new Delivery(id, Stage.WAITING, new Attempt(0, 0, 0, 0, false), 0, key, isRedriven, Optional.empty());
    }

    public static long holderOf(String member) {
        return Hashes.ofTenantText(0, member).low() | 1;
    }

    /** Returns a copy that is out with {@code member} for its next attempt. */
    public Delivery leased(int poll, long member, long untilNanos, int deliveriesMax) {
        int number = attempts() + 1;
        return with(
                Stage.OUT,
                new Attempt(number, poll, member, untilNanos, number >= deliveriesMax),
                attempt.number == 0 ? Optional.empty() : Optional.of(new Replaced(attempt.number, attempt.receipt)));
    }

    /** Undoes a lease whose poll has not delivered the message, so that its earlier receipt counts again. */
    public Delivery undelivered() {
        Replaced before = replaced.orElse(new Replaced(0, 0));
        boolean wasReturned = before.deliveries == attempt.number;
        return with(
                wasReturned ? Stage.RETURNED : Stage.WAITING,
                new Attempt(before.deliveries, before.receipt, 0, 0, wasReturned && attempt.isLast),
                Optional.empty());
    }

    public Delivery in(Stage next, long untilNanos) {
        return with(
                next,
                new Attempt(attempt.number, attempt.receipt, attempt.holder, untilNanos, attempt.isLast),
                replaced);
    }

    public Delivery withKey(long hash) {
        return new Delivery(id, stage, attempt, abandoned, hash, isRedriven, replaced);
    }

    Delivery abandonedAgain() {
        return new Delivery(id, stage, attempt, abandoned + 1, key, isRedriven, replaced);
    }

    private Delivery with(Stage next, Attempt latest, Optional<Replaced> before) {
        return new Delivery(id, next, latest, abandoned, key, isRedriven, before);
    }

    /** The deliveries that count towards {@code max_deliveries}. */
    public int attempts() {
        return is(Stage.RETURNED) ? attempt.number - 1 : attempt.number;
    }

    /**
     * Whether a poll must give it without other messages. The messages of a poll are abandoned together, so only a last
     * attempt that is alone shows which of them is at fault.
     */
    public boolean goesAlone(int deliveriesMax) {
        return abandoned > 0 && attempts() + 1 >= deliveriesMax;
    }

    public boolean is(Stage wanted) {
        return stage == wanted;
    }

    /** Whether its stage ends at {@link Attempt#untilNanos}. */
    public boolean isTimed() {
        return is(Stage.OUT) || is(Stage.DELAYED);
    }
}
