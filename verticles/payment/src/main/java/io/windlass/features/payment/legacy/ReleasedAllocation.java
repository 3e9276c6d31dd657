package io.windlass.features.payment.legacy;

import io.windlass.features.payment.claims.Allocation;
import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import java.math.BigInteger;

/** Shares up to format 4. Before it, all orders bore all claims, in proportion to what each had left. */
final class ReleasedAllocation extends Allocation {
    private final boolean isRevised;

    ReleasedAllocation(Payment payment, PaymentStanding before, Claims more, boolean isRevised) {
        super(payment, before, more);
        this.isRevised = isRevised;
    }

    @Override
    protected void attribute() {
        if (isRevised) {
            super.attribute();
            return;
        }
        for (int kind = 0; kind < Claims.KINDS; kind++) {
            release(kind, -unborne(kind));
        }
        for (int kind = 0; kind < Claims.KINDS; kind++) {
            spread(kind, Math.min(unborne(kind), sum(left)), left.clone(), 1);
        }
    }

    @Override
    protected long unassigned() {
        return isRevised ? super.unassigned() : 0;
    }

    @Override
    protected long part(long amount, long weight, long total) {
        return BigInteger.valueOf(amount)
                .multiply(BigInteger.valueOf(weight))
                .divide(BigInteger.valueOf(total))
                .longValueExact();
    }

    @Override
    protected boolean takesAll(int kind, long amount) {
        return amount == sum(left);
    }
}
