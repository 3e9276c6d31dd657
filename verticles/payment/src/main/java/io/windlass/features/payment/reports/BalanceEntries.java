package io.windlass.features.payment.reports;

import io.windlass.features.payment.claims.Adjustments;
import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.payment.state.Purpose;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Books the entries of a provider's balance, each once, so that the provider's account follows that
 * balance. Used by events only.
 *
 * @param isOwner whether the tenant also books the entries that belong to none of its payments
 */
public record BalanceEntries(Payments state, StripeFeed.Id feed, boolean isOwner, Moment moment) {
    /** Begins the name of the row of a payment intent. */
    private static final String INTENT = "intent ";

    /** Books a page of the feed as format 3 does, and moves the feed on. */
    public void book(List<BalanceEntry> page, StripeFeed.Reading reading, int pollSeconds) {
        boolean hasStrays = false;
        boolean isRevised = false;
        for (BalanceEntry entry : page) {
            if (entry.kind() == BalanceEntry.Kind.FOREIGN) {
                isRevised |= disown(entry.source().subject());
            } else {
                hasStrays |= !book(entry);
            }
        }
        StripeFeed next = state.stripe.feeds.find(feed).orElseThrow().after(reading, hasStrays, pollSeconds, moment);
        // The list has the newest first, so a refund precedes the charge that names its tenant.
        long since = reading.asked().sinceSeconds();
        state.stripe.feeds.put(isRevised ? next.rewoundTo(since).woken(0, moment) : next);
    }

    /**
     * Notes that a payment intent is another tenant's; returns true if an entry of it is booked
     * here, and has to be read again.
     */
    private boolean disown(String intent) {
        if (!isOwner || intent.isEmpty() || state.stripe.isBooked(feed, INTENT + intent)) {
            return false;
        }
        boolean hasEntries = state.stripe.entries.contains(id(INTENT + intent));
        state.stripe.entries.put(new BalanceEntry.Booked(id(INTENT + intent), true));
        return hasEntries;
    }

    /**
     * Books an entry; returns false if it may belong to a payment whose charge is not booked yet.
     */
    public boolean book(BalanceEntry entry) {
        Optional<BalanceEntry.Booked> before = state.stripe.entries.find(id(entry.entryId()));
        if (before.filter(BalanceEntry.Booked::isFinal).isPresent()
                || state.entries.all.contains(new ProviderEntry.Id(feed.tenant(), entry.entryId()))) {
            return true;
        }
        String intent = entry.source().subject();
        boolean isOfIntent = entry.kind() == BalanceEntry.Kind.PAYMENT && !intent.isEmpty();
        Optional<Payment> payment = state.stripe
                .payment(feed, intent)
                .filter(found ->
                        isOfIntent && entry.source().reports().stream().noneMatch(report -> report.isEarly(found)));
        boolean isForeign = isOfIntent && state.stripe.isBooked(feed, INTENT + intent);
        if (payment.isPresent() || isForeign) {
            if (before.isPresent()) {
                Purpose purpose = payment.map(one -> purpose("entry of a payment", entry)
                                .with("payment_id", one.id().paymentId()))
                        .orElseGet(() -> purpose("entry of another tenant", entry));
                unbook(entry, purpose);
            }
            payment.ifPresent(one -> book(entry, one));
        } else if (isOfIntent && isNeverBooked(intent)) {
            if (before.isEmpty()) {
                String id =
                        state.stripe.payment(feed, intent).orElseThrow().id().paymentId();
                bookUnallocated(entry, step -> purpose(step, entry).with("payment_id", id), "entry of a failed charge");
            }
            state.stripe.entries.put(new BalanceEntry.Booked(id(entry.entryId()), true));
            return true;
        } else if (before.isPresent() || !(isOfPayout(entry) || bookUnknown(entry))) {
            return !isOfIntent;
        } else if (isOfIntent) {
            state.stripe.entries.put(new BalanceEntry.Booked(id(INTENT + intent), false));
        }
        boolean isFinal = payment.isPresent() || isForeign || !isOfIntent;
        state.stripe.entries.put(new BalanceEntry.Booked(id(entry.entryId()), isFinal));
        return isFinal;
    }

    /** Whether the charge failed before we knew of its success, so that no seller ever had it. */
    private boolean isNeverBooked(String intent) {
        return state.stripe
                .payment(feed, intent)
                .filter(one ->
                        !one.isBooked() && state.books.standing(one).failure().isFailed())
                .isPresent();
    }

    /** Books an entry of a payment: its report, its fee, and an amount that the report lacks. */
    public void book(BalanceEntry entry, Payment payment) {
        BalanceEntry.Amount gross = entry.gross();
        BalanceEntry.Amount amount = entry.source().amount();
        Purpose purpose =
                purpose("provider's fee", entry).with("payment_id", payment.id().paymentId());
        long fee = gross.money().equals(payment.money()) ? entry.fee() : 0;
        for (ProviderReport report : entry.source().reports()) {
            ProviderReports.take(report, state, payment.id(), moment);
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
        boolean isOurs = entry.kind() == BalanceEntry.Kind.TRANSFER
                && (new Payouts(state, moment).explains(id, feed.psp(), entry.gross()) || isPartOfReversal(id, entry));
        if (isOurs) {
            add(Ledger.COSTS, fee(entry), -1, purpose("provider's fee", entry).with("payout_id", id.payoutId()));
        }
        return isOurs;
    }

    /** The parts of a reversal are unallocated until they add up to the payout. */
    private boolean isPartOfReversal(Payout.Id id, BalanceEntry entry) {
        Payouts payouts = new Payouts(state, moment);
        OptionalLong rest = payouts.reversePart(id, entry.gross());
        if (rest.isEmpty()) {
            return false;
        }
        Purpose purpose = purpose("part of a reversed transfer", entry).with("payout_id", id.payoutId());
        add(Ledger.UNALLOCATED, entry.gross(), 1, purpose);
        if (rest.getAsLong() == 0) {
            BalanceEntry.Amount whole = new BalanceEntry.Amount(
                    entry.gross().money(), state.books.standing(id).reversed());
            add(Ledger.UNALLOCATED, whole, -1, purpose);
            payouts.explains(id, feed.psp(), whole);
        }
        return true;
    }

    /** Books an entry of no payment or payout; returns false if that is another tenant's task. */
    public boolean bookUnknown(BalanceEntry entry) {
        if (!isOwner) {
            return false;
        }
        String step = switch (entry.kind()) {
            case FEE -> "provider's fee";
            case BANK -> "payout to the bank";
            default -> "entry of no payment";
        };
        bookUnallocated(entry, name -> purpose(name, entry), step);
        return true;
    }

    private void bookUnallocated(BalanceEntry entry, Function<String, Purpose> purpose, String step) {
        add(entry.kind().account(), entry.gross(), 1, purpose.apply(step));
        add(Ledger.COSTS, fee(entry), -1, purpose.apply("provider's fee"));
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
    void unbook(BalanceEntry entry, Purpose purpose) {
        add(entry.kind().account(), entry.gross(), -1, purpose);
        add(Ledger.COSTS, fee(entry), 1, purpose);
    }

    static BalanceEntry.Amount fee(BalanceEntry entry) {
        return new BalanceEntry.Amount(entry.gross().money(), entry.fee());
    }

    static Purpose purpose(String step, BalanceEntry entry) {
        return Purpose.of(
                step,
                "balance_transaction_id",
                entry.entryId(),
                "source_id",
                entry.source().sourceId());
    }

    void add(String account, BalanceEntry.Amount amount, int sign, Purpose purpose) {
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
