package io.windlass.features.payment.payouts;

import io.windlass.features.payment.modes.Sorting;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutStanding;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.OptionalLong;

/** Books the steps of payouts. Used by events only. */
public record Payouts(Payments state, Moment moment) {
    /** Fixes the accounts of a payout that the next event begins. */
    public void place(Payout.Id id, Psp psp, boolean isManual) {
        state.books.payouts.put(PayoutStanding.of(id, state.books.accounts(id.tenant(), psp), isManual));
    }

    /** Takes the amount of a payout from the seller. */
    public void begin(Payout payout, boolean isStripe) {
        Seller seller = state.seller(payout);
        Accounts accounts = state.books.standing(payout.id()).accounts();
        state.books.credit(accounts, payout.sellerId(), 0, -payout.amount(), 0);
        state.payouts.put(payout);
        String destination = StripeTransfer.destination(state, seller.id());
        if (isStripe && !destination.isEmpty()) {
            Retry notYet = new Retry(0, moment.timeNanos(), Retry.NEVER);
            state.transfers.put(new StripeTransfer(payout.id(), destination, notYet, "", 0));
            state.stripe.wake(new StripeFeed.Id(accounts.tenant(), accounts.psp()), 0, moment);
        }
        entry(payout, "payout")
                .move(
                        Ledger.PAYABLE + payout.sellerId(),
                        Ledger.BANK + seller.money().code(),
                        payout.amount());
    }

    /** Ends a payout. The amount of a failed one becomes payable again. */
    public void end(Payout.Id id, Payout.Status status) {
        Payout payout = state.payouts.find(id).orElseThrow();
        Accounts accounts = state.books.standing(id).accounts();
        state.payouts.put(payout.unscheduled(status));
        if (status == Payout.Status.PAID) {
            state.books.credit(accounts, payout.sellerId(), 0, 0, payout.amount());
            state.announce(id.tenant(), id.payoutId(), WebhookEvents.PAYOUT_PAID, moment);
            return;
        }
        long paidOut = payout.status() == Payout.Status.PAID ? payout.amount() : 0;
        state.books.credit(accounts, payout.sellerId(), 0, payout.amount(), -paidOut);
        entry(payout, "failed payout")
                .move(Ledger.BANK + code(payout), Ledger.PAYABLE + payout.sellerId(), payout.amount());
        state.announce(id.tenant(), id.payoutId(), WebhookEvents.PAYOUT_FAILED, moment);
    }

    /** Completes a payout whose transfer Stripe has made. */
    public void transferred(Payout.Id id) {
        Payout payout = state.payouts.find(id).orElseThrow();
        PayoutStanding standing = state.books.standing(id);
        if (state.books.isOpen(id.tenant()) && !standing.transfer().isMade()) {
            state.books.payouts.put(standing.with(new PayoutStanding.Progress(true, false, false), ""));
            entry(payout, "transfer at the provider")
                    .move(Ledger.TRANSFERRED + code(payout), Ledger.PROVIDER + code(payout), payout.amount());
        }
        if (state.transfers.contains(id)) {
            state.transfers.remove(id);
        }
        if (payout.status() == Payout.Status.PROCESSING) {
            end(id, Payout.Status.PAID);
        }
    }

    /** Begins a payout whose transfer Stripe has made already. The seller's waiting payouts may lose their cover. */
    public void adopt(Payout.Id id, String sellerId, long amount, Psp psp) {
        place(id, psp, false);
        begin(new Payout(id, sellerId, amount, Payout.Status.PROCESSING, Retry.NEVER, moment.sequence()), false);
        state.books.claim(new Seller.Id(id.tenant(), sellerId), psp, moment);
    }

    /** Fails a payout before its money leaves. */
    public void stop(Payout.Id id, String reason) {
        PayoutStanding standing = state.books.standing(id);
        state.books.payouts.put(standing.with(standing.transfer(), reason));
        if (state.transfers.contains(id)) {
            state.transfers.remove(id);
        }
        end(id, Payout.Status.FAILED);
    }

    /** Books a balance entry if it is the one transfer of a payout, or its reversal in full. */
    public boolean explains(Payout.Id id, Psp psp, BalanceEntry.Amount gross) {
        Optional<Payout> found = state.payouts
                .find(id)
                .filter(one -> one.amount() == Math.abs(gross.units())
                        && state.seller(one).money().equals(gross.money()));
        PayoutStanding.Progress before = state.books.standing(id).transfer();
        boolean isReversal = gross.units() > 0;
        if (found.isEmpty()
                || (isReversal ? before.isReversed() : before.isEntered())
                || (found.get().status() == Payout.Status.FAILED && !before.isReversed())) {
            return false;
        }
        Payout payout = found.get();
        new Sorting(state, moment).move(payout, psp);
        transferred(id);
        PayoutStanding standing = state.books.standing(id);
        state.books.payouts.put(standing.with(
                new PayoutStanding.Progress(true, before.isEntered() || !isReversal, before.isReversed() || isReversal),
                isReversal ? "reversed at Stripe" : standing.reason()));
        if (isReversal) {
            entry(payout, "reversed transfer")
                    .move(Ledger.PROVIDER + code(payout), Ledger.TRANSFERRED + code(payout), payout.amount());
            end(id, Payout.Status.FAILED);
        }
        return true;
    }

    /** Counts a partial reversal and returns the rest of the payout; empty if the entry is none. */
    public OptionalLong reversePart(Payout.Id id, BalanceEntry.Amount gross) {
        PayoutStanding standing = state.books.standing(id);
        long rest = state.payouts
                .find(id)
                .filter(one -> one.status() != Payout.Status.FAILED
                        && state.seller(one).money().equals(gross.money()))
                .map(one -> one.amount() - standing.reversed() - gross.units())
                .orElse(-1L);
        if (gross.units() <= 0 || rest < 0) {
            return OptionalLong.empty();
        }
        state.books.payouts.put(standing.plusReversed(gross.units()));
        return OptionalLong.of(rest);
    }

    private String code(Payout payout) {
        return state.seller(payout).money().code();
    }

    private Ledger.Entry entry(Payout payout, String step) {
        return state.ledger.entry(
                state.books.standing(payout.id()).accounts(),
                state.seller(payout).money(),
                Purpose.of(step, "payout_id", payout.id().payoutId()),
                moment);
    }
}
