package io.windlass.features.payment.state;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * Books the corrections of format 3, which change the payment and its sellers where an entry has a
 * payment. Each entry has one total, however many reconciliations report it. Used by events only.
 */
public record Adjustments(Payments state, Moment moment) {
    /**
     * The corrections of one entry.
     *
     * @param total minor units that the provider has beyond our entry
     * @param paymentId the payment that bears them; empty for the account of differences
     */
    public record Adjustment(Correction.Id id, long total, String paymentId, Psp psp) {
        static final RecordTable<Correction.Id, Adjustment> ROWS =
                RecordTable.of("payment-adjustments", Correction.Id.class, Adjustment.class);
    }

    /** The corrections that are booked for an entry. */
    public static long total(Payments state, SettlementItem.Id entry, Denomination money) {
        return state.reconciliations.adjustments.count() == 0
                ? 0
                : state.reconciliations
                        .adjustments
                        .find(new Correction.Id(entry.tenant(), entry.name(), money.code()))
                        .map(Adjustment::total)
                        .orElse(0L);
    }

    /** Makes our book agree with the provider's side of a mismatch. */
    public void correct(Mismatch mismatch) {
        int tenant = mismatch.id().tenant();
        boolean isStripe = mismatch.id().reconciliationId().startsWith("stripe-");
        Psp main = state.books.main(tenant);
        Psp psp = !isStripe ? Psp.SANDBOX : main.isStripe() ? main : Psp.STRIPE_TEST;
        Correction.Id id = Correction.Id.of(mismatch);
        Purpose purpose = Purpose.of(
                "correction", "reconciliation_id", mismatch.id().reconciliationId(), "reference", mismatch.reference());
        if (mismatch.kind() == Mismatch.Kind.DUPLICATE) {
            set(new Adjustment(id, mismatch.difference(), "", psp), mismatch.money(), purpose);
            return;
        }
        BookEntry ours = BookEntry.of(state, tenant, mismatch.entryKind(), mismatch.reference(), isStripe);
        if (mismatch.theirUnits() == 0
                && ours.signed() != 0
                && fail(mismatch, ours.payment().orElseThrow())) {
            set(new Adjustment(id, 0, "", psp), mismatch.money(), purpose);
            return;
        }
        Optional<Payment> payment =
                ours.payment().filter(one -> one.isBooked() && one.money().equals(mismatch.money()));
        if (ours.payment().isPresent()
                || !state.stripe.isBooked(new StripeFeed.Id(tenant, psp), mismatch.reference())) {
            String bearer = payment.map(one -> one.id().paymentId()).orElse("");
            set(new Adjustment(id, mismatch.theirUnits() - ours.signed(), bearer, psp), mismatch.money(), purpose);
        }
    }

    /** Fails the charge or the refund that the provider does not have; false for other entries. */
    private boolean fail(Mismatch mismatch, Payment payment) {
        String why = "not made, as the settlement file says";
        if (mismatch.entryKind() == SettlementItem.Kind.REFUND) {
            Optional<Refund> refund =
                    state.refunds.find(new Refund.Id(payment.id().tenant(), mismatch.reference()));
            refund.ifPresent(one -> new Refunds(state, moment).fail(one, why, 0));
            return refund.isPresent();
        }
        boolean isCharge = payment.id().paymentId().equals(mismatch.reference());
        if (isCharge) {
            release(state.ours.find(mismatch.entry()).orElseThrow());
            new Claiming(state, payment.id(), moment).failCharge(why, 0);
        }
        return isCharge;
    }

    /** Undoes the corrections of an entry that the provider has reported itself meanwhile. */
    void release(SettlementItem item) {
        Correction.Id id =
                new Correction.Id(item.tenant(), item.id().name(), item.money().code());
        set(
                new Adjustment(id, 0, "", Psp.NONE),
                item.money(),
                Purpose.of("correction undone", "reference", item.reference()));
    }

    private void set(Adjustment after, Denomination money, Purpose purpose) {
        Correction.release(state, after.id, money, purpose, moment);
        Optional<Adjustment> before = state.reconciliations.adjustments.find(after.id);
        if (before.isEmpty() && after.total == 0) {
            return;
        }
        state.reconciliations.adjustments.put(after);
        if (before.filter(one -> one.paymentId.equals(after.paymentId) && one.psp == after.psp)
                .isPresent()) {
            add(after, after.total - before.get().total, money, purpose);
        } else {
            before.ifPresent(one -> add(one, -one.total, money, purpose));
            add(after, after.total, money, purpose);
        }
    }

    private void add(Adjustment to, long amount, Denomination money, Purpose purpose) {
        int tenant = to.id.tenant();
        if (to.paymentId.isEmpty()) {
            state.books.book(
                    new ProviderTotal.Id(tenant, to.psp, Ledger.DIFFERENCES + money.code()),
                    money,
                    amount,
                    purpose,
                    moment);
        } else if (amount != 0) {
            Claiming claiming = new Claiming(state, new Payment.Id(tenant, to.paymentId), moment);
            claiming.add(new Claims(0, 0, 0, -amount), purpose.with("payment_id", to.paymentId));
            claiming.note(purpose.description() + ": " + money.format(amount));
            state.announce(tenant, to.paymentId, WebhookEvents.PAYMENT_CORRECTED, moment);
        }
    }
}
