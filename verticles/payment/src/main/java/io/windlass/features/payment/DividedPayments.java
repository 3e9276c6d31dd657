package io.windlass.features.payment;

import io.windlass.features.payment.state.PaymentDivision;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.split.Division;

/** The part of the payments' feature that follows a split. */
interface DividedPayments extends ChannelFeature<Payments> {
    @Override
    default Division<Payments> division() {
        return PaymentDivision.rules();
    }
}
