package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.Kind;
import io.windlass.features.hotel.state.Movement.Progress;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Builds the movements that decisions and events share. */
public final class Movements {
    private Movements() {}

    /** The movements of a reservation, or those that stand for its payment and its refund. */
    static List<Movement> of(Hotels state, Reservation now) {
        Folio folio = state.folio(now.id());
        Reservation.Money money = now.money();
        boolean isRefused = money.giving() == Reservation.Giving.REFUSED;
        long total = state.total(now);
        if (folio.hasMovements() || total == 0 || !(now.status().isPaid() || isRefused)) {
            return folio.movements();
        }
        int attempt = now.isOnline() ? money.online().attempt() : money.attempts();
        // The transfer that paid is unknown once refunds have used the counter.
        String reference = isRefused && !now.isOnline()
                ? now.id().reservationId()
                : now.id().transaction(attempt);
        Movement paid = Movement.payment(0, now.account(), total, Movement.Cause.NONE, reference)
                .with(State.SUCCEEDED);
        Progress refused =
                new Progress(now.isOnline() ? State.FAILED : State.OPEN, 1, now.transactionId(), money.refund(), 0);
        return isRefused
                ? List.of(paid, paid.refund(1, Kind.CANCELLATION_REFUND, now.account(), refused))
                : List.of(paid);
    }

    /** Replaces the partition 0, which stands for the hotel's own. */
    public static TransferOrder.Party located(TransferOrder.Party party, Moment moment) {
        return party.partition() == 0 ? new TransferOrder.Party(party.accountId(), moment.partition()) : party;
    }

    /** The reason why no payment can be ordered from an account, or from a card if its id is empty. */
    public static Optional<Answer> refusal(Hotels state, Reservation.Id id, TransferOrder.Party payer) {
        if (payer.accountId().equals(id.hotelId().account())) {
            return Optional.of(HotelDocuments.ownAccount());
        }
        return (payer.accountId().isEmpty()
                        ? PaymentOrder.refusal(state.channels(), payer.partition())
                        : TransferOrder.refusal(state.channels(), payer.partition()))
                .map(Answer.class::cast);
    }
}
