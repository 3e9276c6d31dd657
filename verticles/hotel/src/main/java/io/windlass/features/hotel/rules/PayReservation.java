package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/**
 * Pays a draft from an account of the wallet.
 *
 * @param partition the partition of the account; 0 for the hotel's own
 */
@Message(value = 0x0608, format = 2)
public record PayReservation(Reservation.Id id, String accountId, int partition)
        implements HotelCommand, LastingCommand<Hotels> {

    /** It is admitted as a transfer is: a refused one can be repeated without end. */
    @Override
    public boolean isFreeing() {
        return false;
    }

    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        Optional<Outcome<Hotels>> known = Payable.outcome(state, id, moment);
        if (known.isPresent()) {
            return known.get();
        }
        Reservation now = state.reservations.find(id).orElseThrow();
        if (accountId.equals(id.hotelId().account())) {
            return Outcome.answered(HotelDocuments.ownAccount());
        }
        int place = partition == 0 ? moment.partition() : partition;
        long total = state.total(now);
        int attempt = total == 0 ? 0 : now.money().attempts() + 1;
        return TransferOrder.refusal(state.channels(), place)
                .<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(new ReservationPaying(this, total, attempt)));
    }

    /** Another account cannot pay a second time, so any request gets the outcome of the first. */
    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return Optional.empty();
    }

    @Override
    public Key outcomeKey() {
        return outcomeKey(id);
    }

    static Key outcomeKey(Reservation.Id id) {
        return Key.of(id.hash());
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return Payable.isOpen(committed, id);
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}
