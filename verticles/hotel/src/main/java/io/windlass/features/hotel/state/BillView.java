package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Optional;

/** The members of a {@link Booking} that its {@link Bill} adds. */
public record BillView(
        @Property(
                value = "Charges less credits and payments, plus refunds; negative if the guest is owed money.",
                example = "0.00",
                omitted = true)
        Optional<String> balance,

        @Property(
                value = "The part of the total that the policy has kept at changes.",
                example = "0.00",
                omitted = true)
        Optional<String> changeFees,

        @Property(
                value = "UNPAID, REQUIRES_ACTION, PROCESSING, PAID, FAILED, DISPUTED or CHARGED_BACK.",
                example = "PAID",
                omitted = true)
        Optional<String> paymentStatus,

        @Property(value = "test if a card has paid with test money, else live.", example = "live", omitted = true)
        Optional<String> mode,

        @Property(value = "The end user who owns it.", example = "ann", omitted = true)
        Optional<String> user,

        @Property(value = "guest or hotel.", example = "guest", omitted = true)
        Optional<String> cancelledBy,

        @Property(value = "The reason of the cancellation.", example = "ill", omitted = true)
        Optional<String> reason,

        @Property(
                value = "The rooms of each night, with the terms of their sale.",
                max = Charges.LINES_MAX,
                omitted = true)
        Optional<List<SoldNight>> lines,

        @Since(5)
        @Property(
                value = "The time since which its money is stuck.",
                example = "2027-01-01T09:00:00.000000000Z",
                omitted = true)
        Optional<Long> dueSinceNanos,

        @Since(5)
        @Property(value = "The stuck money: refund, commission or payment.", example = "refund", omitted = true)
        Optional<String> overdue,

        @Since(6) @Property(value = "The credits that lower the total.", max = Credit.COUNT_MAX, omitted = true)
        Optional<List<Credit.Shown>> credits) {

    /** A line of a stay. */
    public record SoldNight(
            HotelDocuments.NightRate night,
            @Property(example = "double") String roomType,
            @Property(example = "1") int rooms,
            Charges.Policy policy) {}

    public static BillView of(Bill bill, Denomination money, boolean isStored, boolean hasLines) {
        return new BillView(
                Optional.of(money.format(bill.balance())),
                Optional.of(money.format(bill.charges().fees())),
                Optional.of(paymentStatus(bill)),
                Optional.of(bill.has(Tender::isTest) ? "test" : "live").filter(any -> isStored),
                text(bill.user()),
                bill.annulment().flatMap(one -> text(one.by())),
                bill.annulment().flatMap(one -> text(one.reason())),
                Optional.of(bill.charges().lines().stream()
                                .map(line -> new SoldNight(
                                        new HotelDocuments.NightRate(line.date(), money.format(line.rate())),
                                        line.roomType(),
                                        line.rooms(),
                                        line.policy()))
                                .toList())
                        .filter(any -> hasLines),
                Optional.of(bill.stuckSinceNanos()).filter(nanos -> nanos != 0),
                Optional.of(bill.has(Tender::isStuck) ? "refund" : bill.isRetried() ? "commission" : "payment")
                        .filter(any -> bill.stuckSinceNanos() != 0),
                Optional.of(bill.credits().stream().map(one -> one.shown(money)).toList())
                        .filter(all -> hasLines && !all.isEmpty()));
    }

    /** The state of its charges by card; an open dispute goes before a chargeback. */
    static Optional<Aftermath.ChargeStatus> chargeStatus(Bill bill) {
        return bill.find(one -> one.payment().state() == State.DISPUTED)
                .or(() -> bill.find(one -> one.payment().state() == State.CHARGED_BACK))
                .map(one -> Aftermath.ChargeStatus.valueOf(one.payment().state().name()));
    }

    private static String paymentStatus(Bill bill) {
        if (bill.isPaying() || bill.has(Tender::isDebiting)) {
            return "PROCESSING";
        }
        if (bill.has(Tender::isOpen)) {
            return "REQUIRES_ACTION";
        }
        boolean isPaid = bill.isConfirmed() && bill.due() == 0 && (bill.has(Tender::isMade) || bill.total() == 0);
        return chargeStatus(bill)
                .filter(status -> !isPaid || status == Aftermath.ChargeStatus.DISPUTED)
                .map(Enum::name)
                .orElse(isPaid ? "PAID" : bill.tenders().isEmpty() ? "UNPAID" : "FAILED");
    }

    private static Optional<String> text(String value) {
        return Optional.of(value).filter(any -> !value.isEmpty());
    }
}
