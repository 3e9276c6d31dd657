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
        @Code(1)
        PENDING,
        /** The provider has confirmed it. */
        @Code(2)
        SUCCEEDED,
        /** The buyer has not got the money, and is owed it. */
        @Code(3)
        FAILED;

        @Override
        public String word() {
            return name();
        }
    }

    /** The causes of a refund. */
    public enum Origin implements StoredCode {
        /** A client or a hotel asked for it. */
        @Code(1)
        REQUEST,
        /** The buyer paid after the end of the payment. */
        @Code(2)
        LATE_CHARGE,
        /** Somebody made it at the provider. */
        @Code(3)
        PROVIDER
    }

    public static RefundStanding of(Refund.Id id, Origin origin, Status status) {
        return new RefundStanding(id, origin, status, "", "", 0);
    }

    boolean isUnreturned() {
        return origin == Origin.LATE_CHARGE && status == Status.FAILED;
    }

    public RefundStanding with(Status next) {
        return new RefundStanding(id, origin, next, providerId, reason, failedAtNanos);
    }

    public RefundStanding knownAs(String other) {
        return new RefundStanding(id, origin, status, other, reason, failedAtNanos);
    }
}
