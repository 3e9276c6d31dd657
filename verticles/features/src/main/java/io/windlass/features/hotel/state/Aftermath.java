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
        SUCCEEDED(1),
        /** The money is on its way. */
        PENDING(2),
        /** The wallet has refused it, and the node tries again. */
        OPEN(3),
        /** The provider has refused it or taken it back. */
        FAILED(4);

        private final int code;

        RefundStatus(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

        @Override
        public String word() {
            return name();
        }
    }

    /** The state of a charge by card. */
    public enum ChargeStatus implements StoredCode {
        /** The hotel has the money. */
        PAID(1),
        /** The guest's bank holds it. */
        DISPUTED(2),
        /** The provider has taken it back. */
        CHARGED_BACK(3);

        private final int code;

        ChargeStatus(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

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
