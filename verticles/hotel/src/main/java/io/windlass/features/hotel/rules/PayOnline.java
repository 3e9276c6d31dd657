package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/**
 * Opens a card payment for a draft.
 *
 * @param returnUrl the URL that the guest returns to
 * @param ticket of the guest's page
 * @param partition the partition of payments; 0 for the hotel's own
 */
@Message(value = 0x060B, format = 2)
public record PayOnline(Reservation.Id id, String returnUrl, PaymentSettings.Ticket ticket, int partition)
        implements HotelCommand, LastingCommand<Hotels>, AddsRows {
    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        Optional<Outcome<Hotels>> known = Payable.outcome(state, id, moment);
        if (known.isPresent()) {
            return known.get();
        }
        Reservation now = state.reservations.find(id).orElseThrow();
        long total = state.total(now);
        int attempt = total == 0 ? 0 : now.money().attempts() + 1;
        return PaymentOrder.refusal(state.channels(), place(moment))
                .<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(new ReservationPayingOnline(this, total, attempt)));
    }

    public int place(Moment moment) {
        return partition == 0 ? moment.partition() : partition;
    }

    /** A repeated request gets the checkout page of the first. */
    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return Optional.empty();
    }

    @Override
    public Key outcomeKey() {
        return PayReservation.outcomeKey(id);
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
