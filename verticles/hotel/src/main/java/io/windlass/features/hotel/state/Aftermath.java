package io.windlass.features.hotel.state;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * The news about a reservation's money that came after its payment or its cancellation. Only events
 * of format 3 add this row.
 */
public record Aftermath(Reservation.Id id, RefundStatus refund, ChargeStatus charge) {
    static final RecordTable<Reservation.Id, Aftermath> ROWS =
            RecordTable.of("reservation-aftermaths", Reservation.Id.class, Aftermath.class);

    /** The state of a refund. */
    public enum RefundStatus implements StoredCode {
        /** The guest has the money, or nothing else is known. */
        @Code(1)
        SUCCEEDED,
        /** The money is on its way. */
        @Code(2)
        PENDING,
        /** The wallet has refused it, and the node tries again. */
        @Code(3)
        OPEN,
        /** The provider has refused it or taken it back. */
        @Code(4)
        FAILED;

        @Override
        public String word() {
            return name();
        }
    }

    /** The state of a charge by card. */
    public enum ChargeStatus implements StoredCode {
        /** The hotel has the money. */
        @Code(1)
        PAID,
        /** The guest's bank holds it. */
        @Code(2)
        DISPUTED,
        /** The provider has taken it back. */
        @Code(3)
        CHARGED_BACK;

        @Override
        public String word() {
            return name();
        }
    }

    public static Aftermath none(Reservation.Id id) {
        return new Aftermath(id, RefundStatus.SUCCEEDED, ChargeStatus.PAID);
    }

    public Aftermath with(RefundStatus other) {
        return new Aftermath(id, other, charge);
    }

    /** The state of the reservation's refund; empty if none is due. */
    Optional<RefundStatus> refundOf(Reservation reservation) {
        return switch (reservation.money().giving()) {
            case NOTHING -> Optional.empty();
            case OPEN -> Optional.of(RefundStatus.PENDING);
            case DONE -> Optional.of(refund).filter(any -> reservation.money().refund() > 0);
            case REFUSED -> Optional.of(reservation.isOnline() ? RefundStatus.FAILED : RefundStatus.OPEN);
        };
    }

    /** Records the arrival of a refund, and announces one that was late. Called by events only. */
    public void refunded(Hotels state, Moment moment) {
        if (refund != RefundStatus.SUCCEEDED) {
            state.aftermaths.put(with(RefundStatus.SUCCEEDED));
            state.announce(id, HotelWebhooks.REFUNDED, moment);
        }
    }
}
