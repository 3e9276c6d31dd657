package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.OrderSubjects;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.Whereabouts;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.wallet.orders.Labels;
import io.windlass.features.wallet.orders.TransferOrder;

/** Addresses the orders that a stay sends to the wallet and to payments. */
record BillOrders(Reservation.Id id, Hotel hotel, Whereabouts whereabouts) {
    Labels labels() {
        return Labels.of("reservation_id", id.reservationId());
    }

    TransferOrder transfer(Movement movement, TransferOrder.Party from, TransferOrder.Party to) {
        return new TransferOrder(
                PaymentUpdate.OF_WALLET,
                OrderSubjects.subject(id, movement.payment()),
                movement.progress().reference(),
                id.tenant(),
                whereabouts.present(id.tenant(), from),
                whereabouts.present(id.tenant(), to),
                movement.amount(),
                hotel.money().currency());
    }

    static State refundState(PaymentOutcome.News news) {
        return switch (news) {
            case REFUND_PENDING -> State.PENDING;
            case REFUND_FAILED -> State.FAILED;
            default -> State.SUCCEEDED;
        };
    }

    static String dates(Stay stay) {
        return stay.checkIn() + " to " + stay.checkOut();
    }

    PaymentOrder.Back back(Movement payment) {
        return new PaymentOrder.Back(PaymentUpdate.OF_CARD, OrderSubjects.subject(id, payment.number()));
    }

    PaymentOrder.Id card(Movement payment) {
        return new PaymentOrder.Id(id.tenant(), payment.progress().reference());
    }

    int partition(Movement payment) {
        return whereabouts.of(id.tenant(), payment.party());
    }
}
