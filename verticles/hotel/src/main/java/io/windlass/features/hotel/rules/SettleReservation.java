package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.TransferOutcome;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.stream.Stream;

/** Receives the wallet's outcome of a payment or a refund. */
@Message(value = SettleReservation.NUMBER, format = 2)
public record SettleReservation(Arrival arrival, TransferOutcome outcome)
        implements HotelCommand, ChannelCommand<Hotels> {
    static final int NUMBER = 0x060A;

    @Override
    public boolean isFreeing() {
        return true;
    }

    @Override
    public Outcome<Hotels> decideNext(Hotels state, Moment moment) {
        if (movement(outcome.subject()).isPresent()) {
            return Outcome.logged(MovementEvent.WalletMovementSettled.of(this, state.folio(id())));
        }
        Reservation now = state.reservations.find(id()).orElseThrow();
        boolean isRefund = now.status() == Status.CANCELLED;
        long amount = isRefund ? now.money().refund() : state.total(now);
        return Outcome.logged(
                new ReservationSettled(this, isRefund, amount, now.money().attempts()));
    }

    /** The subject of an order: the tenant, a space, the reservation id. */
    static String subject(Reservation.Id id) {
        return id.tenant() + " " + id.reservationId();
    }

    /** The subject of the order for a {@link Movement}: a further space, and its number. */
    public static String subject(Reservation.Id id, int movement) {
        return subject(id) + " " + movement;
    }

    /** The number of the movement in a subject. */
    public static Optional<Integer> movement(String subject) {
        return Stream.of(subject.split(" ", -1)).skip(2).findFirst().map(Integer::valueOf);
    }

    /** The reservation of the outcome. */
    Reservation.Id id() {
        return id(outcome.subject());
    }

    /** The reservation of a {@link #subject}. */
    public static Reservation.Id id(String subject) {
        String[] words = subject.split(" ", -1);
        return new Reservation.Id(Integer.parseInt(words[0]), words[1]);
    }
}
