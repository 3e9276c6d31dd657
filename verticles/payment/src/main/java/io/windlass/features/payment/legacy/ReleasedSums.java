package io.windlass.features.payment.legacy;

import io.windlass.features.payment.state.PaymentSums;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.rule.Moment;

/** Formats up to 4 never begin the sums of payments. */
final class ReleasedSums extends PaymentSums {
    @Override
    public void opened(Payments state, Moment moment) {}
}
