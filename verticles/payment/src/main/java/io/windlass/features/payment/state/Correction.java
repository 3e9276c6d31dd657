package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The corrections booked for one entry or account. Several reconciliations may report the same
 * difference; this row keeps it from being booked twice.
 *
 * @param total minor units that the provider has beyond our entry; 0 for an account
 * @param sequence of the newest correction
 */
public record Correction(Id id, long total, long sequence) {
    public static final RecordTable<Id, Correction> ROWS =
            RecordTable.of("payment-corrections", Id.class, Correction.class);

    /** Names the subject of a correction. */
    public record Id(int tenant, String subject, String currency) {
        public static Id of(Mismatch mismatch) {
            String subject = switch (mismatch.kind()) {
                case LEDGER -> mismatch.reference();
                case DUPLICATE -> "duplicate " + mismatch.entry().name();
                default -> mismatch.entry().name();
            };
            return new Id(mismatch.id().tenant(), subject, mismatch.money().code());
        }
    }

    /** The reason why a mismatch cannot be corrected, if there is one. */
    public static Optional<PaymentRejection> refusal(Payments state, Mismatch mismatch) {
        if (mismatch.kind() != Mismatch.Kind.LEDGER) {
            return state.ours
                    .find(mismatch.entry())
                    .map(SettlementItem::money)
                    .or(() -> unbookedPayment(state, mismatch).map(Payment::money))
                    .filter(money -> !money.equals(mismatch.money()))
                    .map(money -> PaymentRejection.CURRENCY_MISMATCH);
        }
        String account = mismatch.reference().substring(Ledger.PREFIX.length());
        if (state.ledger.isAtomic()
                && (!LedgerJournal.isLocked(account)
                        || Accounts.subject(Ledger.PENDING, account)
                                .filter(id -> wasAdoptedSince(state, mismatch, id))
                                .isPresent())) {
            return Optional.of(PaymentRejection.MISMATCH_OUTDATED);
        }

        Reconciliation.Id run =
                new Reconciliation.Id(mismatch.id().tenant(), mismatch.id().reconciliationId());
        long begun = state.reconciliations.all.get(run).sequence();
        return state.reconciliations
                .corrections
                .find(Id.of(mismatch))
                .filter(last -> last.sequence > begun)
                .map(last -> PaymentRejection.MISMATCH_OUTDATED);
    }

    /** Whether the conversion of a seller has turned the difference of its accounts into an entry. */
    private static boolean wasAdoptedSince(Payments state, Mismatch mismatch, String sellerId) {
        int tenant = mismatch.id().tenant();
        long begunNanos = state.reconciliations
                .all
                .get(new Reconciliation.Id(tenant, mismatch.id().reconciliationId()))
                .retry()
                .firstNanos();
        return Stream.of(Psp.values())
                .flatMap(
                        psp -> state
                                .entries
                                .all
                                .find(new ProviderEntry.Id(tenant, SellerAccounts.differenceId(psp, sellerId)))
                                .stream())
                .anyMatch(entry -> entry.listed().createdAtNanos() >= begunNanos);
    }

    /** The payment that the provider reports as paid and our book still lacks. */
    public static Optional<Payment> unbookedPayment(Payments state, Mismatch mismatch) {
        return state.payments
                .find(new Payment.Id(mismatch.id().tenant(), mismatch.reference()))
                .filter(payment -> mismatch.kind() == Mismatch.Kind.STATUS && mismatch.wasUnbooked())
                .filter(payment -> !payment.isBooked()
                        && !state.books.standing(payment).failure().isFailed());
    }

    /** Restores the balance of an account that the audit has found wrong. Called by events only. */
    public static void restoreBalance(Payments state, Mismatch mismatch, Moment moment) {
        state.reconciliations.corrections.put(new Correction(Id.of(mismatch), 0, moment.sequence()));

        int tenant = mismatch.id().tenant();
        String from = mismatch.reference().substring(Ledger.PREFIX.length());
        String to = Ledger.DIFFERENCES + mismatch.money().code();
        state.ledger.open(tenant, List.of(from, to), mismatch.money(), moment);
        Purpose purpose =
                Purpose.of("correction", "reconciliation_id", mismatch.id().reconciliationId());
        state.ledger
                .entry(new Accounts(tenant, Psp.NONE, false), mismatch.money(), purpose, moment)
                .move(from, to, mismatch.difference());
    }

    /** Takes a correction of format 2 out of the differences. Called by events only. */
    public static void release(Payments state, Id id, Denomination money, Purpose purpose, Moment moment) {
        long total = state.reconciliations
                .corrections
                .find(id)
                .map(Correction::total)
                .orElse(0L);
        if (total != 0) {
            state.reconciliations.corrections.put(new Correction(id, 0, moment.sequence()));
            state.ledger
                    .entry(new Accounts(id.tenant, Psp.NONE, false), money, purpose, moment)
                    .move(Ledger.DIFFERENCES + id.currency, Ledger.PROVIDER + id.currency, total);
        }
    }

    /**
     * The corrections of one entry.
     *
     * @param total minor units that the provider has beyond our entry
     * @param paymentId the payment that bears them; empty for the account of differences
     */
    public record Adjustment(Id id, long total, String paymentId, Psp psp) {
        static final RecordTable<Correction.Id, Adjustment> ROWS =
                RecordTable.of("payment-adjustments", Correction.Id.class, Adjustment.class);
    }
}
