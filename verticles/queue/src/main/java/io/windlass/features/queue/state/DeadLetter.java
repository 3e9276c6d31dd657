package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.util.Optional;

/**
 * A message that a group has given up. Up to format 5 this table had the open messages too: their {@code number} is 0,
 * and the components from {@code receipt} on are theirs.
 *
 * @param number its serial number
 * @param group the name of its group
 * @param endsAtNanos when its message has expired, unless the retention is raised meanwhile
 * @param stage empty for a dead letter, and for a message that {@link Spans} describe
 */
public record DeadLetter(
        Delivery.Id id,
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
        @Since(5) Optional<Delivery.Stage> stage,
        @Since(5) boolean isLast,
        @Since(5) boolean isRedriven,
        @Since(5) Optional<Delivery.Replaced> replaced) {
    static final RecordTable<Delivery.Id, DeadLetter> ROWS =
            RecordTable.of("dead-letters", Delivery.Id.class, DeadLetter.class);

    /** The row in which format 5 keeps an open message. */
    static DeadLetter holding(Delivery open) {
        Delivery.Attempt attempt = open.attempt();
        return new DeadLetter(
                open.id(),
                0,
                "",
                attempt.number(),
                "",
                0,
                0,
                open.key(),
                attempt.receipt(),
                attempt.holder(),
                attempt.untilNanos(),
                Optional.of(open.stage()),
                attempt.isLast(),
                open.isRedriven(),
                open.replaced());
    }

    /** The open message, if this is such a row. */
    Optional<Delivery> held() {
        Delivery.Attempt attempt = new Delivery.Attempt(deliveries, receipt, holder, visibleAtNanos, isLast);
        return stage.map(found -> new Delivery(id, found, attempt, 0, key, isRedriven, replaced));
    }

    boolean isDead() {
        return number != 0;
    }
}
