package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Correction;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** Commands for settlement files and mismatches. */
public sealed interface BookCommand extends PaymentCommand {
    /**
     * Records the comparison of a settlement file with our book.
     *
     * @param kept the first mismatches
     * @param psp the provider; empty in version 1
     */
    @Message(value = 0x0710, version = 2, format = 2)
    record Reconcile(
            int tenant,
            UtcDay day,
            Reconciliation.Counts counts,
            List<Mismatch> kept,
            @Since(2) String psp) implements BookCommand, AddsRows {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return Outcome.logged(new BookEvent.Reconciled(this));
        }
    }

    /** Resolves a mismatch. */
    @Message(value = 0x0711, format = 2)
    record Resolve(
            Mismatch.Id id,
            Mismatch.Action action,
            @Property(value = "", max = REASON_MAX) String reason) implements BookCommand {
        /** The longest reason. */
        static final int REASON_MAX = 500;

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Mismatch> found = state.reconciliations.mismatches.find(id);
            if (found.isEmpty()) {
                return Outcome.refused(PaymentRejection.MISMATCH_NOT_FOUND);
            }
            if (!found.get().resolution().isEmpty()) {
                return PaymentCommand.done(
                        new BookEvent.Resolution(id, found.get().resolution()));
            }
            if (action == Mismatch.Action.ACCEPT) {
                return Outcome.logged(new BookEvent.Resolved(this));
            }
            return Correction.refusal(state, found.get())
                    .map(Outcome::<Payments>refused)
                    .orElseGet(() -> correct(state, found.get()));
        }

        /** A payment that our book lacks is taken first; only the rest is a difference. */
        private Outcome<Payments> correct(Payments state, Mismatch mismatch) {
            boolean changesPayment = state.books.isOpen(id.tenant()) && mismatch.kind() != Mismatch.Kind.LEDGER;
            if (changesPayment && Math.abs(mismatch.difference()) > Seller.AMOUNT_MAX) {
                return Outcome.refused(PaymentRejection.AMOUNT_TOO_LARGE);
            }
            BookEvent corrected = changesPayment ? new BookEvent.EntryCorrected(this) : new BookEvent.Corrected(this);
            return Correction.unbookedPayment(state, mismatch).isPresent()
                    ? new Outcome.Logged<>(List.of(new BookEvent.ChargeReported(this), corrected))
                    : Outcome.logged(corrected);
        }

        Mismatch mismatch(Payments state) {
            return state.reconciliations.mismatches.find(id).orElseThrow();
        }

        BookEvent.Resolution resolution() {
            return new BookEvent.Resolution(id, action.word() + ": " + reason);
        }

        /** Stores the resolution and returns the mismatch. Called by events only. */
        Mismatch close(Payments state) {
            Mismatch closed = mismatch(state).with(id, resolution().resolution());
            state.reconciliations.mismatches.put(closed);
            return closed;
        }
    }
}
