package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.claims.Adjustments;
import io.windlass.features.payment.claims.ClaimPostings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Correction;
import io.windlass.features.payment.state.Correction.Adjustment;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntries;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Resolves mismatches in the provider's favour. Used by events only. */
record Corrections(Payments state, Moment moment) {

    /** Whether only the provider's word may move the money: no file changes what Stripe's entries say. */
    static boolean isForProvider(Payments state, Mismatch mismatch) {
        if (mismatch.kind() == Mismatch.Kind.OPEN
                || mismatch.kind() == Mismatch.Kind.DATE
                || mismatch.kind() == Mismatch.Kind.BALANCE) {
            return true;
        }
        if (mismatch.kind() == Mismatch.Kind.LEDGER
                || !state.books.isOpen(mismatch.id().tenant())
                || !isStripe(state, mismatch)) {
            return false;
        }
        if (mismatch.id().reconciliationId().startsWith(Upload.STRIPE)
                && Correction.unbookedPayment(state, mismatch).isEmpty()
                && state.rulebook().writes(EventWithResults.FORMAT)) {
            return true;
        }

        StripeFeed.Id feed = new StripeFeed.Id(
                mismatch.id().tenant(), state.books.main(mismatch.id().tenant()));
        return (mismatch.theirUnits() == 0 && atStripe(state, mismatch).signed() != 0)
                || state.entries.linked(ProviderEntries.Subject.PAYMENT.of(feed, mismatch.reference())).stream()
                        .anyMatch(entry -> entry.listed().isCharge() && entry.isOpen());
    }

    /** A run compares both providers, so the payment tells. */
    private static boolean isStripe(Payments state, Mismatch mismatch) {
        String id = mismatch.id().reconciliationId();
        return id.startsWith(Upload.STRIPE)
                || (!id.startsWith(Upload.SANDBOX)
                        && atStripe(state, mismatch).item().isPresent());
    }

    private static BookEntry atStripe(Payments state, Mismatch mismatch) {
        return BookEntry.of(state, mismatch.id().tenant(), mismatch.entryKind(), mismatch.reference(), true);
    }

    /** Has Stripe asked whether the charge or the refund of a mismatch has failed. */
    void askProvider(Mismatch mismatch) {
        BookEntry ours = atStripe(state, mismatch);
        if (ours.signed() == 0) {
            return;
        }
        if (mismatch.entryKind() == SettlementItem.Kind.CHARGE) {
            state.askStripe(ours.payment().orElseThrow().id(), StripeSession.Step.WATCH, moment);
        } else if (!ours.isPending()) {
            state.refunds
                    .find(new Refund.Id(mismatch.id().tenant(), mismatch.reference()))
                    .ifPresent(refund -> {
                        state.books.refunds.put(state.books.standing(refund));
                        Refunds.of(state, moment).askStripe(refund);
                    });
        }
    }

    /** Makes our book agree with the provider's side of a mismatch. */
    void correct(Mismatch mismatch) {
        Adjustments adjustments = new Adjustments(state, moment);
        int tenant = mismatch.id().tenant();
        boolean isStripe = isStripe(state, mismatch);
        Psp main = state.books.main(tenant);
        Psp psp = !isStripe ? Psp.SANDBOX : main.isStripe() ? main : Psp.STRIPE_TEST;
        Correction.Id id = Correction.Id.of(mismatch);
        Purpose purpose = Purpose.of(
                "correction", "reconciliation_id", mismatch.id().reconciliationId(), "reference", mismatch.reference());
        if (mismatch.kind() == Mismatch.Kind.DUPLICATE) {
            adjustments.set(new Adjustment(id, mismatch.difference(), "", psp), mismatch.money(), purpose);
            return;
        }
        BookEntry ours = BookEntry.of(state, tenant, mismatch.entryKind(), mismatch.reference(), isStripe);
        if (mismatch.theirUnits() == 0
                && ours.signed() != 0
                && fail(mismatch, ours.payment().orElseThrow())) {
            adjustments.set(new Adjustment(id, 0, "", psp), mismatch.money(), purpose);
            return;
        }
        Optional<Payment> payment =
                ours.payment().filter(one -> one.isBooked() && one.money().equals(mismatch.money()));
        if (ours.payment().isPresent()
                || !state.stripe.isBooked(new StripeFeed.Id(tenant, psp), mismatch.reference())) {
            String bearer = payment.map(one -> one.id().paymentId()).orElse("");
            adjustments.set(
                    new Adjustment(id, mismatch.theirUnits() - ours.signed(), bearer, psp), mismatch.money(), purpose);
        }
    }

    /** Fails the charge or the refund that the provider does not have; false for other entries. */
    private boolean fail(Mismatch mismatch, Payment payment) {
        String why = "not made, as the settlement file says";
        if (mismatch.entryKind() == SettlementItem.Kind.REFUND) {
            Optional<Refund> refund =
                    state.refunds.find(new Refund.Id(payment.id().tenant(), mismatch.reference()));
            refund.ifPresent(one -> Refunds.of(state, moment).fail(one, why, 0));
            return refund.isPresent();
        }
        boolean isCharge = payment.id().paymentId().equals(mismatch.reference());
        if (isCharge) {
            new Adjustments(state, moment).release(state.ours.get(mismatch.entry()));
            ClaimPostings.of(state, payment.id(), moment).failCharge(why, 0);
        }
        return isCharge;
    }
}
