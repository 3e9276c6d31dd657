package io.windlass.features.payment.state;

import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * Books the entries of a provider's balance, each once, so that the provider's account follows that
 * balance. Used by events only.
 *
 * @param isOwner whether the tenant also books the entries that belong to none of its payments
 */
public record BalanceEntries(Payments state, StripeFeed.Id feed, boolean isOwner, Moment moment) {
    /**
     * Books an entry; returns false if it may belong to a payment whose charge is not booked yet.
     */
    public boolean book(BalanceEntry entry) {
        Optional<BalanceEntry.Booked> before = state.stripe.entries.find(id(entry.entryId()));
        if (before.filter(BalanceEntry.Booked::isFinal).isPresent()) {
            return true;
        }
        boolean isOfIntent =
                entry.kind() == BalanceEntry.Kind.PAYMENT && !entry.source().subject().isEmpty();
        Optional<Payment> payment =
                state.stripe
                        .payment(feed, entry.source().subject())
                        .filter(
                                found ->
                                        isOfIntent
                                                && entry.source().reports().stream()
                                                        .noneMatch(
                                                                report -> report.isEarly(found)));
        if (payment.isPresent()) {
            Purpose purpose =
                    purpose("entry of a payment", entry)
                            .with("payment_id", payment.get().id().paymentId());
            if (before.isPresent()) {
                add(Ledger.UNALLOCATED, entry.gross(), -1, purpose);
                add(Ledger.COSTS, fee(entry), 1, purpose);
            }
            book(entry, payment.get());
        } else if (before.isPresent() || !(isOfPayout(entry) || bookUnknown(entry))) {
            return !isOfIntent;
        }
        boolean isFinal = payment.isPresent() || !isOfIntent;
        state.stripe.entries.put(new BalanceEntry.Booked(id(entry.entryId()), isFinal));
        return isFinal;
    }

    /** Books an entry of a payment: its report, its fee, and an amount that the report lacks. */
    public void book(BalanceEntry entry, Payment payment) {
        BalanceEntry.Amount gross = entry.gross();
        BalanceEntry.Amount amount = entry.source().amount();
        Purpose purpose =
                purpose("provider's fee", entry).with("payment_id", payment.id().paymentId());
        long fee = gross.money().equals(payment.money()) ? entry.fee() : 0;
        for (ProviderReport report : entry.source().reports()) {
            report.take(state, payment.id(), moment);
            if (report.isDispute()) {
                purpose = purpose.with("dispute_id", report.providerId());
                state.disputes
                        .find(new Dispute.Id(feed.tenant(), report.providerId()))
                        .ifPresent(dispute -> state.disputes.put(dispute.plusFee(fee)));
            }
        }
        if (fee != 0) {
            state.books.payments.put(state.books.standing(payment).plus(0, fee));
        }
        add(Ledger.COSTS, fee(entry), -1, purpose);
        if (gross.money().equals(amount.money())) {
            add(
                    Ledger.UNALLOCATED,
                    new BalanceEntry.Amount(gross.money(), gross.units() - amount.units()),
                    1,
                    new Purpose("other amount at the provider", purpose.labels()));
        } else {
            Purpose exchange = new Purpose("currency exchange", purpose.labels());
            add(Ledger.EXCHANGE, gross, 1, exchange);
            add(Ledger.EXCHANGE, amount, -1, exchange);
        }
    }

    private boolean isOfPayout(BalanceEntry entry) {
        Payout.Id id = new Payout.Id(feed.tenant(), entry.source().subject());
        boolean isOurs =
                entry.kind() == BalanceEntry.Kind.TRANSFER
                        && new Payouts(state, moment).explains(id, feed.psp(), entry.gross());
        if (isOurs) {
            add(
                    Ledger.COSTS,
                    fee(entry),
                    -1,
                    purpose("provider's fee", entry).with("payout_id", id.payoutId()));
        }
        return isOurs;
    }

    /** Books an entry of no payment or payout; returns false if that is another tenant's task. */
    public boolean bookUnknown(BalanceEntry entry) {
        if (!isOwner) {
            return false;
        }
        String step =
                switch (entry.kind()) {
                    case FEE -> "provider's fee";
                    case BANK -> "payout to the bank";
                    default -> "entry of no payment";
                };
        add(entry.kind().account(), entry.gross(), 1, purpose(step, entry));
        add(Ledger.COSTS, fee(entry), -1, purpose("provider's fee", entry));
        String source = entry.source().sourceId();
        if (entry.kind() == BalanceEntry.Kind.PAYMENT && !source.isEmpty()) {
            // A settlement file names this entry by its source, and must not book it again.
            state.stripe.entries.put(new BalanceEntry.Booked(id(source), true));
            SettlementItem.Kind kind =
                    entry.gross().units() < 0
                            ? SettlementItem.Kind.REFUND
                            : SettlementItem.Kind.CHARGE;
            new Adjustments(state, moment)
                    .release(
                            SettlementItem.of(
                                    feed.tenant(), kind, source, entry.gross().money(), 0, 0));
        }
        return true;
    }

    private static BalanceEntry.Amount fee(BalanceEntry entry) {
        return new BalanceEntry.Amount(entry.gross().money(), entry.fee());
    }

    private static Purpose purpose(String step, BalanceEntry entry) {
        return Purpose.of(
                step,
                "balance_transaction_id",
                entry.entryId(),
                "source_id",
                entry.source().sourceId());
    }

    private void add(String account, BalanceEntry.Amount amount, int sign, Purpose purpose) {
        state.books.book(
                new ProviderTotal.Id(feed.tenant(), feed.psp(), account + amount.money().code()),
                amount.money(),
                sign * amount.units(),
                purpose,
                moment);
    }

    private BalanceEntry.Id id(String name) {
        return new BalanceEntry.Id(feed, name);
    }
}
