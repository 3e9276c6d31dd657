package io.windlass.features.payment.state;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;

/**
 * The state of a refund at its provider.
 *
 * @param providerId the provider's id; empty until the provider has the refund
 * @param reason of a failure
 * @param failedAtNanos the time at which the provider took the refund back; 0 if it never made it
 */
public record RefundStanding(
        Refund.Id id, Origin origin, Status status, String providerId, String reason, long failedAtNanos) {
    static final RecordTable<Refund.Id, RefundStanding> ROWS =
            RecordTable.of("refund-standings", Refund.Id.class, RefundStanding.class);

    /** The states of a refund. It only ever moves to a later one. */
    public enum Status implements StoredCode {
        /** The provider has not confirmed it. */
        PENDING(1),
        /** The provider has confirmed it. */
        SUCCEEDED(2),
        /** The buyer has not got the money, and the booking is undone. */
        FAILED(3);

        private final int code;

        Status(int code) {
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

    /** The causes of a refund. */
    public enum Origin implements StoredCode {
        /** A client or a hotel asked for it. */
        REQUEST(1),
        /** The buyer paid after the end of the payment. */
        LATE_CHARGE(2),
        /** Somebody made it at the provider. */
        PROVIDER(3);

        private final int code;

        Origin(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    static RefundStanding of(Refund.Id id, Origin origin, Status status) {
        return new RefundStanding(id, origin, status, "", "", 0);
    }

    boolean isUnreturned() {
        return origin == Origin.LATE_CHARGE && status == Status.FAILED;
    }

    RefundStanding with(Status next) {
        return new RefundStanding(id, origin, next, providerId, reason, failedAtNanos);
    }

    RefundStanding knownAs(String other) {
        return new RefundStanding(id, origin, status, other, reason, failedAtNanos);
    }
}
