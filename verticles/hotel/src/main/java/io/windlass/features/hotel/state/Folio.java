package io.windlass.features.hotel.state;

import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A reservation's data of format 3. Its {@link Bill} replaces it.
 *
 * <p>From the first change of its price on, {@code movements} has all money of the reservation: its
 * payments that were made, less the refunds of changes, add up to its total.
 *
 * @param taxes the hotel's taxes and fees at the time of the draft
 * @param pending the change that waits for its payment
 * @param successor the account that pays once the card payment has ended
 */
public record Folio(
        Reservation.Id id,
        List<Tax> taxes,
        @Property(value = "", max = 90) List<Movement> movements,
        Optional<PendingChange> pending,
        Optional<Successor> successor,
        Schedule schedule) {
    static final RecordTable<Reservation.Id, Folio> ROWS =
            RecordTable.of("reservation-folios", Reservation.Id.class, Folio.class);

    /**
     * A stay after a change.
     *
     * @param roomType the number of its type of room
     */
    public record Target(int roomType, Stay stay, List<Reservation.Price> nights) {
        public static Target of(Reservation one) {
            return new Target(one.roomType(), one.stay(), one.nights());
        }

        /** The rooms that it takes in a night. */
        public int rooms(Night.Id night) {
            boolean isWithin =
                    !night.date().isBefore(stay.checkIn()) && night.date().isBefore(stay.checkOut());
            return isWithin && night.roomType() == roomType ? stay.rooms() : 0;
        }
    }

    /**
     * A change that holds the rooms which the reservation lacks.
     *
     * @param payment the number of its movement
     */
    public record PendingChange(int payment, Target target, Reservation.Online page) {}

    /** An account that takes the place of the card payment {@code attempt}. */
    public record Successor(int attempt, TransferOrder.Party account) {}

    /**
     * The work of the node, for indexes, which cannot see lists.
     *
     * @param retryNanos the next attempt at the refunds that the wallet has refused
     * @param releaseNanos the time at which card money is released
     */
    public record Schedule(long retryNanos, long releaseNanos, boolean isReleased, boolean isStuck) {
        public static final Schedule NONE = new Schedule(Retry.NEVER, Retry.NEVER, false, false);
    }

    /** The refund of a cancellation, in minor units. */
    public record Refunded(long amount, Aftermath.RefundStatus status) {}

    public static Folio of(Reservation.Id id, List<Tax> taxes) {
        return new Folio(id, taxes, List.of(), Optional.empty(), Optional.empty(), Schedule.NONE);
    }

    public Folio with(Successor next) {
        return new Folio(id, taxes, movements, pending, Optional.of(next), schedule);
    }

    /** A copy in which {@code changed} replaces the movement with its number. */
    public Folio with(Movement changed) {
        List<Movement> all = new ArrayList<>(movements);
        all.set(changed.number(), changed);
        return new Folio(id, taxes, all, pending, successor, schedule);
    }

    public boolean hasMovements() {
        return !movements.isEmpty();
    }

    public boolean has(Movement.State state) {
        return movements.stream().anyMatch(one -> one.state() == state);
    }

    /** Whether the payment of a change awaits its first answer. */
    public boolean isPaying() {
        return pending.filter(one -> movements.get(one.payment).state() == Movement.State.ORDERED)
                .isPresent();
    }

    /** The refunds of the cancellation. */
    public Stream<Movement> cancellation() {
        return movements.stream().filter(one -> one.kind() == Movement.Kind.CANCELLATION_REFUND);
    }

    /** Whether a refund of the cancellation awaits its first answer. */
    public boolean isCancelling() {
        return cancellation().anyMatch(one -> one.state() == Movement.State.ORDERED);
    }

    /** The sum of the cancellation's refunds, with the worst of their states. */
    public Refunded refunded() {
        Aftermath.RefundStatus status = cancellation()
                .map(one -> switch (one.state()) {
                    case SUCCEEDED -> Aftermath.RefundStatus.SUCCEEDED;
                    case OPEN -> Aftermath.RefundStatus.OPEN;
                    case FAILED -> Aftermath.RefundStatus.FAILED;
                    default -> Aftermath.RefundStatus.PENDING;
                })
                .max(Comparator.naturalOrder())
                .orElse(Aftermath.RefundStatus.SUCCEEDED);
        return new Refunded(
                cancellation().mapToLong(one -> one.progress().moved()).sum(), status);
    }

    /** Whether nothing is under way, stuck or scheduled. */
    boolean isSettled() {
        return pending.isEmpty()
                && !schedule.isStuck
                && schedule.releaseNanos == Retry.NEVER
                && !has(Movement.State.ORDERED);
    }
}
