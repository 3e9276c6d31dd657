package io.windlass.features.hotel.legacy;

import io.windlass.features.hotel.state.Aftermath;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.Kind;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.Tender;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Derives the bill of a reservation that an earlier format has stored without one. */
record FirstBill(Reservation now, Folio folio, Aftermath aftermath) {
    Bill bill() {
        Charges charges = Charges.of(
                Folio.Target.of(now), now.cancellation(), now.status().holdsRooms());
        List<Long> taxAmounts = ReleasedStayRules.ONLY.taxAmounts(folio.taxes(), charges.price(), charges.roomNights());
        List<Movement> all = Folios.hasMovements(folio) ? folio.movements() : movements(charges.total(taxAmounts));
        List<Movement> refunds = all.stream().filter(one -> !one.isPayment()).toList();
        List<Tender> tenders = all.stream()
                .filter(Movement::isPayment)
                .map(paid -> Tender.of(
                        paid,
                        sum(refunds, one -> one.payment() == paid.number()),
                        sum(refunds, one -> one.payment() == paid.number() && !one.isStuck())))
                .toList();
        Bill.Annulment annulment = new Bill.Annulment(
                "",
                "",
                all.isEmpty() ? charges.total(taxAmounts) : sum(refunds, one -> one.kind() == Kind.CANCELLATION_REFUND),
                sum(refunds, one -> one.kind() == Kind.REFUND));
        return new Bill(
                now.id(),
                "",
                folio.taxes(),
                charges,
                tenders,
                refunds,
                all.size(),
                now.status().isPaid() || tenders.stream().anyMatch(Tender::isMade),
                0,
                0,
                folio.pending().map(one -> new Bill.Proposal(one, Charges.of(one.target(), now.cancellation(), true))),
                Optional.empty(),
                Optional.of(annulment).filter(any -> now.status() == Status.CANCELLED),
                folio.schedule(),
                taxAmounts,
                Optional.empty(),
                0,
                List.of(),
                Optional.empty(),
                List.of());
    }

    /** A cancellation without a refund does not tell whether the stay was paid. A card's statement will. */
    private List<Movement> movements(long total) {
        Reservation.Money money = now.money();
        boolean isPaid = now.status().isPaid() || money.refund() > 0;
        State state = isPaid ? State.SUCCEEDED : now.status() == Status.PENDING ? State.PENDING : State.FAILED;
        if (total == 0 || (state == State.FAILED && !now.isOnline())) {
            return List.of();
        }
        // The transfer that paid is unknown once refunds have used the counter.
        String transfer = money.refund() > 0 ? now.id().reservationId() : now.transactionId();
        String reference = now.isOnline() ? now.id().transaction(money.online().attempt()) : transfer;
        Movement payment = Movement.payment(0, OlderRows.payer(now), total, Movement.Cause.NONE, reference)
                .with(state);
        return OlderRows.refundStatus(aftermath, now)
                .map(status -> List.of(
                        payment,
                        payment.refund(
                                1,
                                Kind.CANCELLATION_REFUND,
                                OlderRows.payer(now),
                                new Movement.Progress(
                                        State.valueOf(status.name()), 1, now.transactionId(), money.refund(), 0))))
                .orElse(List.of(payment));
    }

    private static long sum(List<Movement> refunds, Predicate<Movement> condition) {
        return refunds.stream().filter(condition).mapToLong(Movement::amount).sum();
    }
}
