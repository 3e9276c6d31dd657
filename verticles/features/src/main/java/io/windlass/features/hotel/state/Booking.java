package io.windlass.features.hotel.state;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.hotel.state.HotelDocuments.NightRate;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.List;
import java.util.Optional;

/** A reservation as guests and the front desk read it. */
public record Booking(
        Reservation.Id id,
        @Property("The status.") Status status,
        Stay stay,

        @Property(value = "The price.", example = "450.00", type = AmountType.class)
        String total,

        @Property(value = "The currency of the price.", example = "USD")
        String currency,

        @Property("The price of each night.") List<NightRate> nights,

        @Property(value = "The expiry of an unpaid reservation.", example = "2027-02-01T12:00:00Z", omitted = true)
        Optional<String> heldUntil,

        @Property(value = "The newest transfer.", example = "h1:1k9x-1", omitted = true)
        Optional<String> transactionId,

        @Property(value = "The payment at the provider.", example = "h1:1k9x-1", omitted = true)
        Optional<String> paymentId,

        @Property(
                value = "The refund after a cancellation.",
                example = "450.00",
                omitted = true,
                type = AmountType.class)
        Optional<String> refund,

        @Property(value = "The state of that refund.", omitted = true)
        Optional<Aftermath.RefundStatus> refundStatus,

        @Property(value = "The state of a charge that the guest's bank has taken.", omitted = true)
        Optional<Aftermath.ChargeStatus> chargeStatus,

        Tax.Lines lines,

        @Property(value = "All payments and refunds, once a change has moved money.", omitted = true)
        Optional<List<Movement.Shown>> movements,

        @Property(value = "The stay that replaces this one when its difference is paid.", omitted = true)
        Optional<Stay> pendingChange)
        implements RecordDocument {
    public static Booking of(Reservation one, Hotels state) {
        Denomination money = state.money(one.id());
        Aftermath aftermath = state.aftermath(one.id());
        Folio folio = state.folio(one.id());
        boolean isInParts = folio.hasMovements();
        long refund = isInParts ? folio.refunded().amount() : one.money().refund();
        boolean isDraft = one.status() == Status.DRAFT;
        boolean isTransfer = one.money().attempts() > 0 && !one.isOnline();
        boolean isCancelled = one.status() == Status.CANCELLED;
        return new Booking(
                one.id(),
                one.status(),
                one.stay(),
                money.format(Tax.total(folio.taxes(), one.nights(), one.stay().rooms())),
                money.code(),
                HotelDocuments.rates(one.nights(), money),
                isDraft ? Optional.of(Timestamps.format(one.heldUntilNanos())) : Optional.empty(),
                isTransfer ? Optional.of(one.transactionId()) : Optional.empty(),
                one.isOnline()
                        ? Optional.of(one.id().transaction(one.money().online().attempt()))
                        : Optional.empty(),
                isCancelled ? Optional.of(money.format(refund)) : Optional.empty(),
                isInParts ? Optional.of(folio.refunded().status()).filter(any -> refund > 0) : aftermath.refundOf(one),
                Optional.of(state.chargeStatus(one.id())).filter(charge -> charge != Aftermath.ChargeStatus.PAID),
                Tax.lines(folio.taxes(), one.nights(), one.stay().rooms(), money),
                isInParts
                        ? Optional.of(folio.movements().stream()
                                .map(each -> each.shown(money))
                                .toList())
                        : Optional.empty(),
                folio.pending().map(change -> change.target().stay()));
    }
}
