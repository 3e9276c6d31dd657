package io.windlass.features.payment.payouts;

import io.windlass.features.payment.modes.Sorting;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutStanding;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Books the steps of payouts. Used by events only. */
public class Payouts {
    /** Begins the ids of the payouts that schedules make. */
    static final String SCHEDULED = "scheduled-";

    /** Each run that the provider refuses leaves a failed payout, so the next one waits a day. */
    private static final long REFUSED_PAUSE_NANOS = 86_400_000_000_000L;

    protected final Payments state;
    protected final Moment moment;

    private Payouts(Payments state, Moment moment) {
        this.state = state;
        this.moment = moment;
    }

    protected Payouts(Payouts today) {
        this(today.state, today.moment);
    }

    /** The rules in force. */
    public static Payouts of(Payments state, Moment moment) {
        return state.rulebook().inForce(Payouts.class, new Payouts(state, moment));
    }

    /** Fixes the accounts of a payout that the next event begins. */
    public void place(Payout.Id id, Psp psp, boolean isManual) {
        state.books.payouts.put(PayoutStanding.of(id, state.books.accounts(id.tenant(), psp), isManual)
                .requestedAt(moment.timeNanos()));
    }

    /** Takes the amount of a payout from the seller. */
    public void begin(Payout payout, boolean isStripe) {
        Seller seller = state.seller(payout);
        Accounts accounts = state.books.standing(payout.id()).accounts();
        state.older.count(accounts, payout.sellerId(), 0, -payout.amount(), moment);
        state.payouts.put(payout);
        String destination = StripeTransfer.destination(state, seller.id());
        if (isStripe && !destination.isEmpty()) {
            Retry notYet = new Retry(0, moment.timeNanos(), Retry.NEVER);
            state.transfers.put(new StripeTransfer(payout.id(), destination, notYet, "", 0));
            state.stripe.wake(state.stripe.feed(payout.id()), 0, moment);
        }
        entry(payout, "payout")
                .move(
                        Ledger.PAYABLE + payout.sellerId(),
                        Ledger.BANK + seller.money().code(),
                        payout.amount());
    }

    /** Ends a payout. The amount of a failed one becomes payable again. */
    public void end(Payout.Id id, Payout.Status status) {
        Payout payout = state.payouts.get(id);
        Accounts accounts = state.books.standing(id).accounts();
        state.payouts.put(payout.unscheduled(status));
        if (status == Payout.Status.PAID) {
            state.books.countPaidOut(accounts, payout.sellerId(), payout.amount());
            endArrears(payout);
            state.announce(id.tenant(), id.payoutId(), WebhookEvents.PAYOUT_PAID, moment);
            return;
        }
        long paidOut = state.books.standing(id).paidOut(payout);
        state.older.count(accounts, payout.sellerId(), 0, payout.amount(), moment);
        state.books.countPaidOut(accounts, payout.sellerId(), -paidOut);
        entry(payout, "failed payout")
                .move(Ledger.BANK + code(payout), Ledger.PAYABLE + payout.sellerId(), payout.amount());
        state.announce(id.tenant(), id.payoutId(), WebhookEvents.PAYOUT_FAILED, moment);
    }

    /** Completes a payout whose transfer Stripe has made. */
    public void transferred(Payout.Id id) {
        Payout payout = state.payouts.get(id);
        PayoutStanding standing = state.books.standing(id);
        if (state.books.isOpen(id.tenant()) && !standing.transfer().isMade()) {
            state.books.payouts.put(standing.with(new PayoutStanding.Progress(true, false, false), ""));
            entry(payout, "transfer at the provider")
                    .move(Ledger.TRANSFERRED + code(payout), Ledger.PROVIDER + code(payout), payout.amount());
        }
        state.transfers.removeIfPresent(id);
        if (payout.status() == Payout.Status.PROCESSING) {
            end(id, Payout.Status.PAID);
        }
    }

    /** Begins a payout whose transfer Stripe has made already. The seller's waiting payouts may lose their cover. */
    public void adopt(Payout.Id id, String sellerId, long amount, Psp psp) {
        place(id, psp, false);
        begin(new Payout(id, sellerId, amount, Payout.Status.PROCESSING, Retry.NEVER, moment.sequence()), false);
    }

    /** Hands a payout to Stripe, for the account that its seller has now. */
    public void send(Payout payout) {
        StripeTransfer transfer = state.transfers.get(payout.id());
        Retry first = new Retry(transfer.retry().attempts(), moment.timeNanos(), moment.timeNanos());
        state.payouts.put(payout.unscheduled(Payout.Status.PROCESSING));
        String destination =
                StripeTransfer.destination(state, state.seller(payout).id());
        state.transfers.put(new StripeTransfer(payout.id(), destination, first, "", transfer.deferrals()));
    }

    /** Fails a payout that the provider cannot make. */
    public void stop(Payout.Id id, String reason) {
        cancel(id, reason);
        reschedule(id, reason, REFUSED_PAUSE_NANOS);
    }

    /** Lists the schedule that made a failed payout as stuck, and runs it again within {@code pauseNanos}. */
    void reschedule(Payout.Id id, String reason, long pauseNanos) {
        Payout payout = state.payouts.get(id);
        Seller seller = state.seller(payout);
        long now = moment.timeNanos();
        seller.schedule()
                .filter(any -> id.payoutId().startsWith(SCHEDULED))
                .ifPresent(schedule -> state.sellers.put(
                        seller.with(Optional.of(schedule.dueBy(now + pauseNanos, Optional.of(reason))))
                                .unpaidSince(Math.min(now, payout.requestedAtNanos(state)))));
    }

    /** A schedule is no longer stuck once a payout has succeeded and left nothing, or was its own. */
    protected void endArrears(Payout paid) {
        Seller seller = state.seller(paid);
        if (paid.id().payoutId().startsWith(SCHEDULED)
                || state.books.free(
                                seller,
                                state.books.standing(paid.id()).accounts().psp())
                        <= 0) {
            state.sellers.put(seller.with(seller.schedule().map(one -> one.dueBy(Retry.NEVER, Optional.empty())), 0));
        }
    }

    /** Moves money from the provider to a seller's payable balance, or back if {@code amount} is negative. */
    public void credit(StripeFeed.Id feed, String sellerId, Denomination money, long amount, Purpose purpose) {
        if (amount != 0) {
            ProviderTotal.Id total = new ProviderTotal.Id(feed.tenant(), feed.psp(), Ledger.PAYABLE + sellerId);
            state.books.book(total, money, amount, purpose, moment);
            state.older.count(state.books.totals.get(total).accounts(), sellerId, 0, amount, moment);
        }
    }

    /** Lets the operator bear a seller's debt; a negative amount is repaid to the operator. */
    void writeOff(Seller.Id id, Psp psp, long amount, Purpose step) {
        Denomination money = state.seller(id).money();
        Purpose purpose = step.with("seller_id", id.sellerId());
        state.books.book(writtenOff(id, psp), money, -amount, purpose, moment);
        credit(new StripeFeed.Id(id.tenant(), psp), id.sellerId(), money, amount, purpose);
    }

    /**
     * Repays a write-off from money that has just become payable, and would have covered the debt.
     *
     * @param sinceNanos the time of the sale or the payout; the money of those after the write-off is the seller's
     */
    public void recover(Seller seller, Psp psp, long sinceNanos, long returned) {
        if (returned > 0 && sinceNanos < state.books.balance(seller.id(), psp).writtenOffAtNanos()) {
            long loss = -state.books.totals.get(writtenOff(seller.id(), psp)).balance();
            long free = Math.max(0, state.books.at(seller, psp).payable());
            writeOff(seller.id(), psp, -Math.min(returned, Math.min(loss, free)), Purpose.of("debt recovered"));
        }
    }

    private static ProviderTotal.Id writtenOff(Seller.Id id, Psp psp) {
        return new ProviderTotal.Id(id.tenant(), psp, Ledger.WRITTEN_OFF + id.sellerId());
    }

    /** Lets the delayed sums of format 4 follow a change in the payable money of a sale. */
    public void adjustDelayed(Seller seller, long soldNanos, long change) {
        seller.schedule()
                .filter(one -> one.delayed().stream().anyMatch(sum -> sum.untilNanos() > moment.timeNanos()))
                .map(one -> one.adjusted(soldNanos, change, moment.timeNanos()))
                .ifPresent(one -> state.sellers.put(seller.with(Optional.of(one))));
    }

    /** Has an operator decide on the reversed transfer of a closed seller, which a schedule would send again. */
    public void holdIfClosed(Payout payout, ProviderEntry entry) {
        Seller seller = state.seller(payout);
        if (state.ledger.isAtomic()
                && entry.gross().units() > 0
                && seller.schedule().isPresent()
                && state.closedSellers.contains(seller.id())) {
            state.entries.raise(
                    entry.feed(),
                    entry.id().entryId() + "-held",
                    entry.gross(),
                    ProviderEntry.Booking.ALLOCATED,
                    List.of(payout.sellerId()),
                    "a transfer to a closed seller was reversed: accept this entry to let its schedule pay again",
                    moment);
        }
    }

    /** Fails a payout before its money leaves. */
    public void cancel(Payout.Id id, String reason) {
        PayoutStanding standing = state.books.standing(id);
        state.books.payouts.put(standing.with(standing.transfer(), reason));
        state.transfers.removeIfPresent(id);
        end(id, Payout.Status.FAILED);
        recover(id, state.payouts.get(id).amount());
    }

    /** Repays a write-off from the part of a payout that has failed or was reversed. */
    public void recover(Payout.Id id, long returned) {
        PayoutStanding standing = state.books.standing(id);
        recover(state.seller(state.payouts.get(id)), standing.accounts().psp(), standing.requestedAtNanos(), returned);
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
        countReversed(standing, gross.units());
        return OptionalLong.of(rest);
    }

    protected void countReversed(PayoutStanding standing, long units) {
        long more = standing.reversed() + units - standing.deducted();
        state.books.payouts.put(standing.plusReversed(units, more));
        state.books.countPaidOut(
                standing.accounts(), state.payouts.get(standing.id()).sellerId(), -more);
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
