package io.windlass.features.payment.disputes;

import io.windlass.features.payment.claims.Adjustments;
import io.windlass.features.payment.claims.ClaimPostings;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Dispute.Status;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.util.Locale;
import java.util.Optional;

/** Follows disputes from their opening to the bank's decision. Used by events only. */
public record Disputes(Payments state, Moment moment) {

    /** Whether a report about a dispute would change anything. */
    public static boolean isNews(Payments state, Payment.Id payment, ProviderReport report) {
        return state.disputes
                .find(new Dispute.Id(payment.tenant(), report.providerId()))
                .map(known -> known.payment().equals(payment) && known.status().compareTo(report.disputeStatus()) < 0)
                .orElse(report.amount() > 0);
    }

    /** Takes a report that {@link #isNews}. */
    public void take(Payment payment, ProviderReport report) {
        Dispute.Id id = new Dispute.Id(payment.id().tenant(), report.providerId());
        Optional<Dispute> known = state.disputes.find(id);
        Dispute before = known.orElse(new Dispute(
                id,
                payment.id().paymentId(),
                report.amount(),
                Status.INQUIRY,
                report.reason(),
                0,
                moment.sequence(),
                Retry.now(moment.timeNanos()),
                0,
                0,
                0));
        Status status = report.disputeStatus();
        long amount = before.status().isChargeback() || report.amount() == 0 ? before.amount() : report.amount();
        String step = "dispute " + status.word().toLowerCase(Locale.ROOT);
        follow(payment, before, before.with(status, amount).polled(state, moment), step);
        ClaimPostings.of(state, payment.id(), moment).note(step + ": " + id.disputeId());
        if (known.isEmpty() && !status.event().equals(WebhookEvents.DISPUTE_OPENED)) {
            state.announce(id.tenant(), id.disputeId(), WebhookEvents.DISPUTE_OPENED, moment);
        }
        state.announce(id.tenant(), id.disputeId(), status.event(), moment);
    }

    /**
     * Takes an entry of a dispute with its report, and returns the part that the claims on the payment now count.
     * Entries in another currency cannot be added up, and neither can any up to format 5: there a credit ends an open
     * dispute.
     */
    public BalanceEntry.Amount enter(Payment.Id id, ProviderReport report, BalanceEntry entry) {
        Payment payment = state.payment(id);
        long units = entry.gross().units();
        boolean isSummed = state.ledger.isAtomic() && entry.gross().money().equals(payment.money());
        boolean isLost = report.kind() == ProviderReport.Kind.DISPUTE_LOST;
        ProviderReport told = units > 0 && !isSummed && !isLost ? report.as(ProviderReport.Kind.DISPUTE_WON) : report;
        if (payment.isBooked() && isNews(state, id, told)) {
            take(payment, told);
        }

        Optional<Dispute> before = state.disputes
                .find(new Dispute.Id(id.tenant(), report.providerId()))
                .filter(one -> isSummed && one.payment().equals(id));
        if (before.isEmpty() || units == 0) {
            return units > 0 && isLost
                    ? new BalanceEntry.Amount(entry.gross().money(), 0)
                    : entry.source().amount();
        }
        long counted = Math.min(
                units, Math.max(0, before.get().withdrawn() - before.get().credited()));

        // Reports may be stale, so only a further withdrawal ends a win.
        boolean isLostAgain = isLost && units < 0 && before.get().status() == Status.WON;
        Dispute after = (isLostAgain
                        ? before.get()
                                .withKnownSums()
                                .with(Status.LOST, before.get().amount())
                        : before.get())
                .plusEntry(counted);
        follow(payment, before.get(), after, "dispute entry");
        return new BalanceEntry.Amount(payment.money(), counted);
    }

    /** Stores a dispute, and books the change of its money. */
    private void follow(Payment payment, Dispute before, Dispute after, String step) {
        state.disputes.put(after);
        book(payment, SettlementItem.Kind.REFUND, Dispute.WITHDRAWN, after.withdrawn() - before.withdrawn());
        book(payment, SettlementItem.Kind.CHARGE, Dispute.REINSTATED, after.reinstated() - before.reinstated());
        if (after.status() != before.status()
                || after.status() == Status.INQUIRY
                || !after.claims().equals(before.claims())) {
            ClaimPostings.of(state, payment.id(), moment)
                    .add(
                            after.claims().minus(before.claims()),
                            Purpose.of(step, payment)
                                    .with("dispute_id", after.id().disputeId()));
        }
    }

    private void book(Payment payment, SettlementItem.Kind kind, String prefix, long amount) {
        if (amount == 0) {
            return;
        }

        Payment.Id id = payment.id();
        SettlementItem item = SettlementItem.of(
                id.tenant(), kind, prefix + id.paymentId(), payment.money(), amount, moment.timeNanos());
        item.addTo(state.ours);
        new Adjustments(state, moment).release(item);
    }
}
