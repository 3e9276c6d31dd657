package io.windlass.features.payment.reports;

import io.windlass.features.payment.claims.Adjustments;
import io.windlass.features.payment.disputes.Disputes;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.payment.state.Purpose;
import io.windlass.kernel.rule.Moment;

/**
 * Books the entries of a provider's balance, each once, so that the provider's account follows that
 * balance. Used by events only.
 */
public record BalanceEntries(Payments state, StripeFeed.Id feed, Moment moment) {

    /** Books a new entry that a webhook lists, if its payment is ready for it. The feed books all others. */
    void bookAhead(BalanceEntry entry) {
        boolean isNew = !state.stripe.entries.contains(id(entry.entryId()))
                && !state.entries.all.contains(new ProviderEntry.Id(feed.tenant(), entry.entryId()));
        state.stripe
                .payment(feed, entry.source().subject())
                .filter(payment -> isNew && entry.kind() == BalanceEntry.Kind.PAYMENT)
                .filter(payment -> entry.source().reports().stream().noneMatch(report -> report.isEarly(payment)))
                .ifPresent(payment -> {
                    book(entry, payment);
                    state.stripe.entries.put(new BalanceEntry.Booked(id(entry.entryId()), true));
                });
    }

    /** Books an entry of a payment: its report, its fee, and an amount that the report lacks. */
    public void book(BalanceEntry entry, Payment payment) {
        BalanceEntry.Amount gross = entry.gross();
        BalanceEntry.Amount amount = entry.source().amount();
        Purpose purpose =
                purpose("provider's fee", entry).with("payment_id", payment.id().paymentId());
        long fee = gross.money().equals(payment.money()) ? entry.fee() : 0;
        for (ProviderReport report : entry.source().reports()) {
            if (!report.isDispute()) {
                ProviderReports.take(report, state, payment.id(), moment);
            } else {
                amount = new Disputes(state, moment).enter(payment.id(), report, entry);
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
            if (gross.units() != amount.units() && state.ledger.isAtomic()) {
                state.entries.raise(
                        feed,
                        entry.entryId() + "-rest",
                        new BalanceEntry.Amount(gross.money(), gross.units() - amount.units()),
                        ProviderEntry.Booking.UNALLOCATED,
                        payment.orders().stream()
                                .map(Order::sellerId)
                                .distinct()
                                .toList(),
                        "the payment " + payment.id().paymentId() + " does not explain this part of the entry",
                        moment);
            }
        } else {
            Purpose exchange = new Purpose("currency exchange", purpose.labels());
            add(Ledger.EXCHANGE, gross, 1, exchange);
            add(Ledger.EXCHANGE, amount, -1, exchange);
        }
    }

    /** Books an entry of no payment or payout. */
    public void bookUnknown(BalanceEntry entry) {
        bookUnknown(entry, entry.kind().account());
    }

    void bookUnknown(BalanceEntry entry, String account) {
        String step = switch (entry.kind()) {
            case FEE -> "provider's fee";
            case BANK -> "payout to the bank";
            default -> "entry of no payment";
        };
        add(account, entry.gross(), 1, purpose(step, entry));
        add(Ledger.COSTS, fee(entry), -1, purpose("provider's fee", entry));
        String source = entry.source().sourceId();
        if (entry.kind() == BalanceEntry.Kind.PAYMENT && !source.isEmpty()) {
            // A settlement file names this entry by its source, and must not book it again.
            state.stripe.entries.put(new BalanceEntry.Booked(id(source), true));
            SettlementItem.Kind kind =
                    entry.gross().units() < 0 ? SettlementItem.Kind.REFUND : SettlementItem.Kind.CHARGE;
            new Adjustments(state, moment)
                    .release(SettlementItem.of(
                            feed.tenant(), kind, source, entry.gross().money(), 0, 0));
        }
    }

    /** Takes back an entry that was booked as one of no payment or payout. */
    public void unbook(BalanceEntry entry, Purpose purpose) {
        unbook(entry, entry.kind().account(), purpose);
    }

    void unbook(BalanceEntry entry, String account, Purpose purpose) {
        add(account, entry.gross(), -1, purpose);
        add(Ledger.COSTS, fee(entry), 1, purpose);
    }

    public static BalanceEntry.Amount fee(BalanceEntry entry) {
        return new BalanceEntry.Amount(entry.gross().money(), entry.fee());
    }

    public static Purpose purpose(String step, BalanceEntry entry) {
        return Purpose.of(
                step,
                "balance_transaction_id",
                entry.entryId(),
                "source_id",
                entry.source().sourceId());
    }

    public void add(String account, BalanceEntry.Amount amount, int sign, Purpose purpose) {
        state.books.book(
                new ProviderTotal.Id(
                        feed.tenant(), feed.psp(), account + amount.money().code()),
                amount.money(),
                sign * amount.units(),
                purpose,
                moment);
    }

    private BalanceEntry.Id id(String name) {
        return new BalanceEntry.Id(feed, name);
    }
}
