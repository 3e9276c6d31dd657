package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.Kind;
import io.windlass.features.hotel.state.Movement.Progress;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Builds the movements that decisions and events share. */
final class Movements {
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
        Movement paid = new Movement(
                0,
                Kind.PAYMENT,
                0,
                now.account(),
                total,
                Movement.Cause.NONE,
                new Progress(State.SUCCEEDED, 1, reference, total, 0));
        Progress refused =
                new Progress(now.isOnline() ? State.FAILED : State.OPEN, 1, now.transactionId(), money.refund(), 0);
        return isRefused
                ? List.of(
                        paid,
                        new Movement(
                                1,
                                Kind.CANCELLATION_REFUND,
                                0,
                                now.account(),
                                money.refund(),
                                Movement.Cause.NONE,
                                refused))
                : List.of(paid);
    }

    /** Replaces the partition 0, which stands for the hotel's own. */
    static TransferOrder.Party located(TransferOrder.Party party, Moment moment) {
        return party.partition() == 0 ? new TransferOrder.Party(party.accountId(), moment.partition()) : party;
    }
}
