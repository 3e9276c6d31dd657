package io.windlass.features.hotel.state;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.hotel.state.Reservation.Price;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOutcome;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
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
            @Property(value = "The night.", example = "2027-03-01")
            LocalDate date,

            @Property(value = "The price of a room.", example = "150.00", type = AmountType.class)
            String rate) {}

    /** The answer to a draft. */
    public record Draft(
            Reservation.Id id,
            @Property("The status.") Status status,

            @Property(value = "The price.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The currency of the price.", example = "USD")
            String currency,

            @Property("The price of each night.") List<NightRate> nights,

            @Property(value = "The expiry of the hold.", example = "2027-02-01T12:00:00Z")
            String heldUntil,

            @Property(value = "The log position.", example = "1:18")
            String position,

            Tax.Lines lines)
            implements RecordDocument {}

    /** The answer to a payment. */
    public record Payment(
            Reservation.Id id,

            @Property("PAID, or PENDING until the money has moved.")
            Status status,

            @Property(value = "The price.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The transfer; missing for a free stay.", example = "h1:1k9x-1", omitted = true)
            Optional<String> transactionId,

            @Property(value = "The payment at the provider.", example = "h1:1k9x-1", omitted = true)
            Optional<String> paymentId,

            @Property(
                    value = "The URL of the checkout page.",
                    example = "http://localhost:8080/sandbox/checkout/0-17",
                    omitted = true)
            Optional<String> checkoutUrl,

            @Property(value = "The log position.", example = "1:19")
            String position,

            @Since(4) @Property(value = "Whether this request has opened the checkout page.", omitted = true)
            Optional<Boolean> created)
            implements RecordDocument {
        /** A copy that says whether its request has opened the page, if it has one. */
        public Payment opened(boolean isFirst) {
            return new Payment(
                    id,
                    status,
                    total,
                    transactionId,
                    paymentId,
                    checkoutUrl,
                    position,
                    checkoutUrl.map(any -> isFirst));
        }
    }

    /** The answer to a change. */
    public record ChangedStay(
            Reservation.Id id,

            @Property(value = "CHANGED, or PENDING until the difference is paid.", example = "CHANGED")
            String status,

            @Property(value = "The price after the change.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The rise of the price; negative if it falls.", example = "-120.00")
            String difference,

            @Property(
                    value = "The part of a fall that the guest has not paid, or has got back already.",
                    example = "20.00",
                    omitted = true)
            Optional<String> notRefunded,

            @Property(value = "The payment at the provider.", example = "h1:1k9x-c1", omitted = true)
            Optional<String> paymentId,

            @Property(
                    value = "The URL of the checkout page.",
                    example = "http://localhost:8080/sandbox/checkout/0-17",
                    omitted = true)
            Optional<String> checkoutUrl)
            implements RecordDocument {
        /** The answer for a change that needs no payment. */
        public static Answer free(Hotels state, Reservation.Id id, long total, long difference, long notRefunded) {
            Denomination money = state.money(id);
            return Answer.done(new ChangedStay(
                    id,
                    "CHANGED",
                    money.format(total),
                    money.format(difference),
                    Optional.of(notRefunded).filter(units -> units > 0).map(money::format),
                    Optional.empty(),
                    Optional.empty()));
        }

        /**
         * The answer for the change that {@code payment} is for; a card is paid at {@code page}.
         */
        public static Answer paidBy(Hotels state, Reservation.Id id, Movement payment, Reservation.Online page) {
            if (payment.progress().refusal() != 0) {
                return Answer.rejected(refusal(payment));
            }
            Denomination money = state.money(id);
            boolean isPending = payment.state() == Movement.State.ORDERED || payment.state() == Movement.State.PENDING;
            return new Answer.Accepted(
                    isPending ? Answer.Success.PENDING : Answer.Success.DONE,
                    new ChangedStay(
                            id,
                            isPending ? "PENDING" : "CHANGED",
                            money.format(payment.change().total()),
                            money.format(payment.amount()),
                            Optional.empty(),
                            Optional.of(payment.progress().reference()).filter(any -> payment.isByCard()),
                            isPending && payment.isByCard() ? Optional.of(state.page(page)) : Optional.empty()));
        }

        private static Rejection refusal(Movement payment) {
            int number = payment.progress().refusal();
            Optional<Rejection> known = payment.isByCard() || number == HotelRejection.CHANGE_NOT_PAID.number()
                    ? new PaymentOutcome("", PaymentOutcome.News.REFUSED, number, 0).rejection()
                    : new TransferOutcome("", number, 0, 0, 0).rejection();
            return known.orElse(HotelRejection.CHANGE_NOT_PAID);
        }
    }

    /** The answer to an action of the front desk. */
    public record Attendance(
            Reservation.Id id, @Property("The status.") Status status) implements RecordDocument {}

    /** The answer to a request that repeats refused refunds. */
    public record RepeatedRefund(
            Reservation.Id id,

            @Property(
                    value = "The sum of the refunds that are on their way again.",
                    example = "450.00",
                    type = AmountType.class)
            String refund)
            implements RecordDocument {}

    /** The answer to a cancellation. */
    public record Cancellation(
            Reservation.Id id,
            @Property("The status.") Status status,

            @Property(value = "The refund.", example = "450.00", type = AmountType.class)
            String refund,

            @Property(value = "The state of a refund that has not succeeded.", omitted = true)
            Optional<Aftermath.RefundStatus> refundStatus)
            implements RecordDocument {}

    public static Draft draft(
            Reservation.Id id,
            List<Tax> taxes,
            int rooms,
            List<Price> nights,
            long endNanos,
            Denomination money,
            Moment moment) {
        return new Draft(
                id,
                Status.DRAFT,
                money.format(Tax.total(taxes, nights, rooms)),
                money.code(),
                rates(nights, money),
                Timestamps.format(endNanos),
                moment.position(),
                Tax.lines(taxes, nights, rooms, money));
    }

    public static List<NightRate> rates(List<Price> nights, Denomination money) {
        return nights.stream()
                .map(night -> new NightRate(night.date(), money.format(night.rate())))
                .toList();
    }

    /** The answer for a paid reservation. */
    public static Payment paid(Reservation now, Hotels state, Moment moment) {
        String total = state.money(now.id()).format(state.total(now));
        if (now.isOnline()) {
            return online(
                    now.id(),
                    Status.PAID,
                    total,
                    now.money().online().attempt(),
                    "",
                    state.whereabouts.position(moment, now.money().paid()));
        }
        return payment(
                now.id(),
                Status.PAID,
                total,
                now.money().attempts(),
                state.whereabouts.position(moment, now.money().paid()));
    }

    public static Payment payment(Reservation.Id id, Status status, String total, int attempt, String position) {
        Optional<String> transfer = attempt == 0 ? Optional.empty() : Optional.of(id.transaction(attempt));
        return new Payment(id, status, total, transfer, Optional.empty(), Optional.empty(), position, Optional.empty());
    }

    /** The answer for a card payment; {@code page} is empty once it is paid. */
    public static Payment online(
            Reservation.Id id, Status status, String total, int attempt, String page, String position) {
        return new Payment(
                id,
                status,
                total,
                Optional.empty(),
                Optional.of(id.transaction(attempt)),
                page.isEmpty() ? Optional.empty() : Optional.of(page),
                position,
                Optional.empty());
    }

    public static Malformed ownAccount() {
        return new Malformed(SAME_ACCOUNT, "account_id", "account_id is the account of the hotel");
    }

    /** The answer for a transfer that the wallet has refused. */
    public static Answer refusedTransfer(
            Reservation.Id id, int attempt, long amount, TransferOutcome outcome, Denomination money) {
        return Answer.rejected(outcome.rejection().orElseThrow(), out -> {
            out.text("reservation_id", id.reservationId());
            out.text("transaction_id", id.transaction(attempt));
            out.text("available", money.format(outcome.available()));
            out.text("requested", money.format(amount));
        });
    }
}
