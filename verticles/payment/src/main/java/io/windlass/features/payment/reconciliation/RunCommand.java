package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Commands that start and advance a reconciliation run. */
public sealed interface RunCommand extends PaymentCommand {
    /** Starts a run by hand. */
    @Message(value = 0x0719, format = 2)
    record StartRun(
            @Tenant int tenant,

            @Property(value = "The day in UTC; today by default.", example = "2027-01-01")
            Optional<LocalDate> date)
            implements RunCommand, AddsRows {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<UtcDay> day =
                    UtcDay.of(date.orElse(UtcDay.at(moment.timeNanos()).date()));
            return day.isEmpty()
                    ? Outcome.answered(UtcDay.INVALID)
                    : Outcome.logged(new RunEvent.RunStarted(this, day.get()));
        }
    }

    /** Starts the nightly run of a day, once. Sent by the node. */
    @Message(value = 0x071A, format = 2)
    record StartNight(int tenant, UtcDay day) implements RunCommand, AddsRows {
        @Override
        public Growth growth(Payments state) {
            return Growth.CHANGE;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isCovered = state.reconciliations
                    .nights
                    .find(tenant)
                    .filter(last -> last.day().number() >= day.number())
                    .isPresent();
            return isCovered ? PaymentCommand.nothing() : Outcome.logged(new RunEvent.NightStarted(this));
        }
    }

    /** Records the comparison of the sandbox's entries in a span of time. Sent by the node. */
    @Message(value = 0x071B, format = 2)
    record NoteSpan(
            Reconciliation.Id id, long firstNanos, long lastNanos, Reconciliation.Counts counts, List<Mismatch> kept)
            implements RunCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isNext = state.reconciliations
                    .all
                    .find(id)
                    .filter(run -> run.cursorNanos() == firstNanos)
                    .isPresent();
            return isNext ? Outcome.logged(new RunEvent.SpanNoted(this)) : PaymentCommand.nothing();
        }
    }

    /**
     * Records the audit of the ledger. Sent by the node.
     *
     * @param mismatches their number; empty if the audit gave no result
     */
    @Message(value = 0x071C, format = 2)
    record NoteAudit(Reconciliation.Id id, int attempt, Optional<Integer> mismatches, List<Mismatch> kept)
            implements RunCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isAwaited = state.reconciliations
                    .all
                    .find(id)
                    .filter(run -> run.retry().attempts() == attempt)
                    .isPresent();
            return isAwaited ? Outcome.logged(new RunEvent.AuditNoted(this)) : PaymentCommand.nothing();
        }
    }
}
