package io.windlass.features.hotel.state;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.hotel.state.Reservation.Price;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Writes the answers that guests and the front desk read. */
public final class HotelDocuments {
    /** The error code for a payment from the hotel's own account. */
    static final String SAME_ACCOUNT = "same-account";

    private HotelDocuments() {}

    /** The price of a night. */
    public record NightRate(
            @Property(value = "The night.", example = "2027-03-01") LocalDate date,
            @Property(value = "The price of a room.", example = "150.00", type = AmountType.class)
                    String rate) {}

    /** The answer to a draft. */
    public record Draft(
            Reservation.Id id,
            @Property("The status.") Status status,
            @Property(value = "The price.", example = "450.00", type = AmountType.class)
                    String total,
            @Property(value = "The currency of the price.", example = "USD") String currency,
            @Property("The price of each night.") List<NightRate> nights,
            @Property(value = "The expiry of the hold.", example = "2027-02-01T12:00:00Z")
                    String heldUntil,
            @Property(value = "The log position.", example = "1:18") String position)
            implements RecordDocument {}

    /** The answer to a payment. */
    public record Payment(
            Reservation.Id id,
            @Property("PAID, or PENDING until the money has moved.") Status status,
            @Property(value = "The price.", example = "450.00", type = AmountType.class)
                    String total,
            @Property(
                            value = "The transfer; missing for a free stay.",
                            example = "h1:1k9x-1",
                            omitted = true)
                    Optional<String> transactionId,
            @Property(value = "The payment at the provider.", example = "h1:1k9x-1", omitted = true)
                    Optional<String> paymentId,
            @Property(
                            value = "The URL of the checkout page.",
                            example = "http://localhost:8080/sandbox/checkout/0-17",
                            omitted = true)
                    Optional<String> checkoutUrl,
            @Property(value = "The log position.", example = "1:19") String position)
            implements RecordDocument {}

    /** The answer to a cancellation. */
    public record Cancellation(
            Reservation.Id id,
            @Property("The status.") Status status,
            @Property(value = "The refund.", example = "450.00", type = AmountType.class)
                    String refund,
            @Property(
                            value = "The state of a refund by card that has not succeeded.",
                            omitted = true)
                    Optional<Aftermath.RefundStatus> refundStatus)
            implements RecordDocument {
        public Cancellation(Reservation.Id id, Status status, String refund) {
            this(id, status, refund, Optional.empty());
        }

        /** The answer for a cancellation whose refund is booked. */
        public static Cancellation of(Hotels state, Reservation.Id id, Status status, long refund) {
            return new Cancellation(
                    id,
                    status,
                    state.money(id).format(refund),
                    Optional.of(state.aftermath(id).refund())
                            .filter(
                                    known ->
                                            refund > 0
                                                    && known != Aftermath.RefundStatus.SUCCEEDED));
        }
    }

    public static Draft draft(
            Reservation.Id id,
            long total,
            List<Price> nights,
            long endNanos,
            Denomination money,
            Moment moment) {
        return new Draft(
                id,
                Status.DRAFT,
                money.format(total),
                money.code(),
                rates(nights, money),
                Timestamps.format(endNanos),
                moment.position());
    }

    static List<NightRate> rates(List<Price> nights, Denomination money) {
        return nights.stream()
                .map(night -> new NightRate(night.date(), money.format(night.rate())))
                .toList();
    }

    /** The answer for a paid reservation. */
    public static Payment paid(Reservation now, Denomination money, Moment moment) {
        if (now.isOnline()) {
            return online(
                    now.id(),
                    Status.PAID,
                    money.format(now.total()),
                    now.money().online().attempt(),
                    "",
                    moment.position(now.money().paid()));
        }
        return payment(
                now.id(),
                Status.PAID,
                money.format(now.total()),
                now.money().attempts(),
                moment.position(now.money().paid()));
    }

    public static Payment payment(
            Reservation.Id id, Status status, String total, int attempt, String position) {
        Optional<String> transfer =
                attempt == 0 ? Optional.empty() : Optional.of(id.transaction(attempt));
        return new Payment(
                id, status, total, transfer, Optional.empty(), Optional.empty(), position);
    }

    /** The answer for a card payment; {@code page} is empty once it is paid. */
    public static Payment online(
            Reservation.Id id,
            Status status,
            String total,
            int attempt,
            String page,
            String position) {
        return new Payment(
                id,
                status,
                total,
                Optional.empty(),
                Optional.of(id.transaction(attempt)),
                page.isEmpty() ? Optional.empty() : Optional.of(page),
                position);
    }

    public static Malformed ownAccount() {
        return new Malformed(SAME_ACCOUNT, "account_id", "account_id is the account of the hotel");
    }
}
