package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.Movements;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.payment.provider.PaymentSettings;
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
 * Pays what a stay lacks. Any further request gets the outcome of the first.
 *
 * @param payer an account, or an empty id and the partition of payments; the partition is 0 for the hotel's own
 */
@Message(value = 0x061E, format = 4)
public record PayBill(
        Reservation.Id reservation,
        String user,
        TransferOrder.Party payer,
        String returnUrl,
        PaymentSettings.Ticket ticket)
        implements BillCommand, LastingCommand<Hotels> {
    /** The ticket of a payment from an account. */
    public static final PaymentSettings.Ticket NO_TICKET = new PaymentSettings.Ticket("", "", false);

    boolean isByCard() {
        return payer.accountId().isEmpty();
    }

    @Override
    public boolean isOpening() {
        return isByCard();
    }

    /** A payment from an account is admitted as a transfer is: a refused one can be repeated without end. */
    @Override
    public boolean isFreeing() {
        return false;
    }

    @Override
    public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
        boolean isFree = bill.isConfirmed()
                && bill.tenders().isEmpty()
                && bill.due() == 0
                && bill.annulment().isEmpty();
        if (bill.isPaying() || isFree) {
            return new Outcome.Recalled<>(now.money().paid());
        }
        boolean hasPage = bill.has(one -> one.isOpen() && !one.isOfChange() && !one.isDebiting());
        Optional<Answer> known =
                outcome(state, now, bill, moment).filter(any -> isByCard() || !hasPage || bill.due() == 0);
        if (known.isPresent()) {
            return Outcome.answered(repeated(known.get()));
        }
        if (now.hasExpired(moment.timeNanos())) {
            return Outcome.refused(HotelRejection.DRAFT_EXPIRED);
        }
        if (bill.has(one -> one.isOpen() && one.isOfChange())) {
            return Outcome.refused(HotelRejection.PAYMENT_PENDING);
        }
        if (bill.isFull()) {
            return Outcome.refused(HotelRejection.TOO_MANY_CHANGES);
        }
        int attempt = hasPage || bill.due() == 0 ? 0 : now.money().attempts() + 1;
        return Movements.refusal(state, reservation, Movements.located(payer, moment))
                .<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(new BillEvent.BillPaying(this, bill.total(), attempt)));
    }

    /** The answer for a stay that lacks no money, or whose card payment is open. */
    static Optional<Answer> outcome(Hotels state, Reservation now, Bill bill, Moment moment) {
        if (now.status() == Status.CANCELLED && (bill.due() == 0 || !bill.isConfirmed())) {
            return Optional.of(Answer.rejected(HotelRejection.ALREADY_CANCELLED));
        }
        if (bill.isConfirmed() && bill.due() == 0) {
            return Optional.of(Answer.created(HotelDocuments.paid(now, state, moment)));
        }
        Reservation.Online online = now.money().online();
        return bill.find(one -> one.isOpen() && !one.isOfChange())
                .map(card -> new Answer.Accepted(
                        Answer.Success.PENDING,
                        HotelDocuments.online(
                                        now.id(),
                                        Status.PENDING,
                                        state.money(now.id()).format(bill.total()),
                                        online.attempt(),
                                        card.isDebiting() ? "" : state.page(online),
                                        state.whereabouts.position(
                                                moment, now.money().paid()))
                                .opened(true)));
    }

    static Reservation.Online page(int attempt, PaymentSettings.Ticket ticket) {
        return new Reservation.Online(attempt, ticket.token(), ticket.isStripe(), false);
    }

    /** Only the request that has paid gets 201, and only the one that has opened a page says so. */
    @Override
    public Answer repeated(Answer first) {
        if (first instanceof Answer.Accepted accepted
                && accepted.document() instanceof HotelDocuments.Payment payment) {
            return accepted.success() == Answer.Success.CREATED
                    ? Answer.done(payment)
                    : new Answer.Accepted(accepted.success(), payment.opened(false));
        }
        return first;
    }

    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return Optional.empty();
    }

    @Override
    public Key outcomeKey() {
        return Movement.Cause.NONE.outcomeKey(reservation);
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return committed.bills.find(reservation).filter(Bill::isPaying).isPresent();
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}
