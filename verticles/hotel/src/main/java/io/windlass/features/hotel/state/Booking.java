package io.windlass.features.hotel.state;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.hotel.state.HotelDocuments.NightRate;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

        @Property(value = "The transfer that has paid it.", example = "h1:1k9x-1", omitted = true)
        Optional<String> transactionId,

        @Property(value = "The payment at the provider.", example = "h1:1k9x-1", omitted = true)
        Optional<String> paymentId,

        @Property(
                value = "The refund after a cancellation.",
                example = "450.00",
                omitted = true,
                type = AmountType.class)
        Optional<String> refund,

        @Property(value = "The worst state of its refunds.", omitted = true)
        Optional<Aftermath.RefundStatus> refundStatus,

        @Property(value = "The state of a charge that the guest's bank has taken.", omitted = true)
        Optional<Aftermath.ChargeStatus> chargeStatus,

        Tax.Lines lines,

        @Property(value = "The payments, and the newest refunds.", omitted = true)
        Optional<List<Movement.Shown>> movements,

        @Property(value = "The stay that replaces this one when its difference is paid.", omitted = true)
        Optional<Stay> pendingChange,

        @Since(4) BillView bill)
        implements RecordDocument {
    /** More movements, or the lines, might not fit a webhook. */
    private static final int BRIEF_MOVEMENTS = 20;

    public static Booking of(Reservation one, Hotels state) {

        return state.bills.contains(one.id())
                ? of(one, state.bill(one), state.money(one.id()), false)
                : state.older.booking(one);
    }

    /** A brief one fits a webhook. */
    public static Booking of(Reservation one, Bill bill, Denomination money, boolean isBrief) {
        List<Movement.Shown> all = Stream.concat(
                        bill.refunds().stream(), bill.tenders().stream().map(Tender::payment))
                .sorted(Comparator.comparingInt(Movement::number))
                .map(each -> each.shown(money))
                .toList();
        return new Booking(
                one.id(),
                one.status(),
                one.stay(),
                money.format(bill.total()),
                money.code(),
                HotelDocuments.rates(one.nights(), money),
                Optional.of(one.heldUntilNanos())
                        .filter(any -> one.status() == Status.DRAFT)
                        .map(Timestamps::format),
                Optional.of(one.transactionId()).filter(any -> one.money().attempts() > 0 && !one.isOnline()),
                Optional.of(one.id().transaction(one.money().online().attempt()))
                        .filter(any -> one.isOnline()),
                bill.annulment().map(any -> money.format(bill.refund(bill.forgiven()))),
                Optional.of(bill.refundStatus()).filter(any -> bill.refunded() > 0),
                BillView.chargeStatus(bill),
                bill.taxLines(money),
                Optional.of(all.subList(isBrief ? Math.max(0, all.size() - BRIEF_MOVEMENTS) : 0, all.size())),
                bill.pending().map(proposal -> proposal.change().target().stay()),
                BillView.of(bill, money, true, !isBrief));
    }
}
