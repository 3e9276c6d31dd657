package io.windlass.features.payment;

import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Serials;
import io.windlass.kernel.feature.ArchivingFeature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** The part of the payments' feature that logs the turning points of {@link Serials}. */
interface RestoredPayments extends ArchivingFeature<Payments> {
    /** Changes with each restore; 0 before the first. */
    int incarnation();

    @Override
    default Outcome<Payments> decide(Command<Payments> command, Payments decided, Moment moment) {
        Outcome<Payments> outcome = ArchivingFeature.super.decide(command, decided, moment);
        if (outcome instanceof Outcome.Logged<Payments> logged
                && logged.events().get(0) instanceof PaymentEvent
                && !(command instanceof Serials.TimeSerials)) {
            outcome = decided.serials.revising(outcome);
        }
        return incarnation() != 0 ? decided.serials.afterRestore(incarnation(), outcome) : outcome;
    }
}
