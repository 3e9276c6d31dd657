package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Correction;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.ports.memory.Growth;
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

    /**
     * Stores further mismatches of a file, or a page of a run's audit.
     *
     * @param offset the number of those that came before
     */
    @Message(value = 0x074C, format = 4)
    record AddMismatches(Reconciliation.Id id, long offset, List<Mismatch> found) implements BookCommand, AddsRows {
        /** It continues an upload that was admitted. */
        @Override
        public Growth growth(Payments state) {
            return Growth.CHANGE;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isNext = state.reconciliations
                    .all
                    .find(id)
                    .filter(run -> offset
                            == (run.auditOffset() >= 0
                                    ? run.auditOffset()
                                    : state.reconciliations.kept.get(id).count()))
                    .isPresent();
            return isNext ? Outcome.logged(new BookEvent.MismatchesAdded(this)) : PaymentCommand.nothing();
        }
    }

    /** Resolves a mismatch. An accepted one can still be corrected, since no later reconciliation reports it. */
    @Message(value = 0x0711, format = 2)
    record Resolve(
            Mismatch.Id id,
            Mismatch.Action action,
            @Property(max = REASON_MAX) String reason) implements BookCommand {
        /** The longest reason. */
        static final int REASON_MAX = 500;

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Mismatch> found = state.reconciliations.mismatches.find(id);
            if (found.isEmpty()) {
                return Outcome.refused(PaymentRejection.MISMATCH_NOT_FOUND);
            }
            boolean overrules = action == Mismatch.Action.CORRECT
                    && found.get().resolution().startsWith(Mismatch.Action.ACCEPT.word());
            if (!found.get().resolution().isEmpty() && !overrules) {
                return PaymentCommand.done(
                        new BookEvent.Resolution(id, found.get().resolution()));
            }
            if (action == Mismatch.Action.ACCEPT) {
                return new Outcome.Logged<Payments>(List.of(new BookEvent.Resolved(this)))
                        .preferablyWith(new BookEvent.MismatchAccepted(this));
            }
            if (found.get().kind() == Mismatch.Kind.OPEN
                    && state.entries
                            .all
                            .get(new ProviderEntry.Id(id.tenant(), found.get().reference()))
                            .isOpen()) {
                return Outcome.refused(PaymentRejection.ENTRY_OPEN);
            }
            if (Corrections.isForProvider(state, found.get())) {
                return Outcome.preferring(new BookEvent.MismatchReferred(this), new BookEvent.EntryCorrected(this));
            }
            return Correction.refusal(state, found.get())
                    .map(Outcome::<Payments>refused)
                    .orElseGet(() -> correct(state, found.get()));
        }

        /** A payment that our book lacks is taken first; only the rest is a difference. */
        private Outcome<Payments> correct(Payments state, Mismatch mismatch) {
            if (mismatch.kind() == Mismatch.Kind.LEDGER) {
                return Outcome.logged(new BookEvent.Corrected(this));
            }
            if (Math.abs(mismatch.difference()) > Seller.AMOUNT_MAX) {
                return Outcome.refused(PaymentRejection.AMOUNT_TOO_LARGE);
            }
            BookEvent corrected = new BookEvent.EntryCorrected(this);
            return Correction.unbookedPayment(state, mismatch).isPresent()
                    ? new Outcome.Logged<>(List.of(new BookEvent.ChargeReported(this), corrected))
                    : Outcome.logged(corrected);
        }

        Mismatch mismatch(Payments state) {
            return state.reconciliations.mismatches.get(id);
        }

        BookEvent.Resolution resolution() {
            return new BookEvent.Resolution(id, action.word() + ": " + reason);
        }

        /** Stores the resolution and returns the mismatch. Called by events only. */
        public Mismatch close(Payments state) {
            Mismatch closed = mismatch(state).with(id, resolution().resolution());
            state.reconciliations.mismatches.put(closed);
            return closed;
        }
    }
}
