package io.windlass.features.payment.legacy;

import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.payouts.PayoutEvent;
import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.sellers.SellerEvent;
import io.windlass.features.payment.state.Books;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutStanding;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** Payouts up to format 4. They kept their first destination, and only the provider's claims stopped them. */
final class ReleasedPayouts extends Payouts {
    ReleasedPayouts(Payouts today) {
        super(today);
    }

    /** Format 2 paid out whatever was payable, at no provider. */
    static Outcome<Payments> decidePayOut(PayoutCommand.PayOut command, Payments state, Moment moment) {
        Seller seller = state.seller(new Seller.Id(command.id().tenant(), command.sellerId()));
        long units = seller.amount("amount", command.amount()).orElseThrow();
        return units > seller.older().payable()
                ? Outcome.refused(PaymentRejection.INSUFFICIENT_BALANCE)
                : Outcome.logged(new PayoutEvent.PayoutBegun(command, units));
    }

    static Outcome<Payments> decideEnd(PayoutCommand.EndPayout command, Payments state, Moment moment) {
        Optional<Payout> payout = state.payouts.find(command.id()).filter(one -> one.isReady(state));
        if (payout.isEmpty()) {
            return PaymentCommand.nothing();
        }

        PayoutStanding standing = state.books.standing(command.id());
        Psp psp = standing.accounts().psp();
        Seller seller = state.seller(payout.get());
        if (!standing.isManual()
                && state.books.balance(seller.id(), psp).claimedSequence()
                        > payout.get().sequence()
                && state.books.free(seller, psp) < 0) {
            return Outcome.logged(new PayoutEvent.PayoutStopped(command));
        }
        return Outcome.logged(
                state.transfers.contains(command.id())
                        ? new PayoutEvent.TransferRequested(command)
                        : new PayoutEvent.PayoutEnded(command));
    }

    static void replayStop(PayoutEvent.PayoutStopped event, Payments state, Moment moment) {
        Payouts.of(state, moment).cancel(event.cause().id(), "the provider has taken the money back meanwhile");
    }

    /** A refused transfer stayed for its reason. */
    static void replayAnswer(PayoutEvent.PayoutNoted event, Payments state, Moment moment) {
        StripeAnswer answer = event.cause().answer();
        if (answer.isDone() || !answer.isRefused()) {
            event.compute(state, moment);
            return;
        }

        StripeTransfer transfer = state.transfers.get(event.cause().id());
        state.transfers.put(transfer.with(transfer.retry().done(), answer.result()));
        Payouts.of(state, moment).end(transfer.id(), Payout.Status.FAILED);
    }

    static void replayRun(PayoutEvent.ScheduleRan event, Payments state, Moment moment) {
        Seller seller = state.sellers.find(event.cause().id()).orElseThrow();
        state.sellers.put(seller.with(seller.schedule().map(one -> one.ran(event.refusal(), moment.timeNanos()))));
    }

    /** A pause dropped the delayed sums. */
    static void replaySchedule(SellerEvent.PayoutsScheduled event, Payments state, Moment moment) {
        event.compute(state, moment);
        state.sellers.put(state.seller(event.cause().id()).with(List.of(), 0));
    }

    /** Notes that the provider has taken money which waiting payouts may need. */
    static void noteClaim(Payments state, Seller.Id seller, Psp psp, Moment moment) {
        Books.ModeBalance old = state.books.balance(seller, psp);
        state.books.balances.put(new Books.ModeBalance(
                old.id(),
                old.olderPending(),
                old.olderPayable(),
                old.paidOut(),
                old.disputed(),
                moment.sequence(),
                old.held(),
                0));
    }

    @Override
    public void place(Payout.Id id, Psp psp, boolean isManual) {
        state.books.payouts.put(PayoutStanding.of(id, state.books.accounts(id.tenant(), psp), isManual));
    }

    @Override
    public void adopt(Payout.Id id, String sellerId, long amount, Psp psp) {
        super.adopt(id, sellerId, amount, psp);
        noteClaim(state, new Seller.Id(id.tenant(), sellerId), psp, moment);
    }

    @Override
    public void credit(StripeFeed.Id feed, String sellerId, Denomination money, long amount, Purpose purpose) {
        super.credit(feed, sellerId, money, amount, purpose);
        if (amount < 0) {
            noteClaim(state, new Seller.Id(feed.tenant(), sellerId), feed.psp(), moment);
        }
    }

    @Override
    public void send(Payout payout) {
        StripeTransfer transfer = state.transfers.get(payout.id());
        state.payouts.put(payout.unscheduled(Payout.Status.PROCESSING));
        state.transfers.put(
                transfer.with(new Retry(transfer.retry().attempts(), moment.timeNanos(), moment.timeNanos()), ""));
    }

    @Override
    public void stop(Payout.Id id, String reason) {
        cancel(id, reason);
    }

    @Override
    protected void endArrears(Payout paid) {
        // A schedule did not follow its payouts.
    }

    @Override
    protected void countReversed(PayoutStanding standing, long units) {
        state.books.payouts.put(standing.plusReversed(units, 0));
    }

    @Override
    public void adjustDelayed(Seller seller, long soldNanos, long change) {
        // A delayed sum stayed whole.
    }
}
