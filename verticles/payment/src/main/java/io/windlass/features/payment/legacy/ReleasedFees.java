package io.windlass.features.payment.legacy;

import io.windlass.features.payment.provider.Fees;

/** Fees up to format 4, rounded half up. */
final class ReleasedFees extends Fees {
    private static final int WHOLE = 10_000;

    @Override
    public long of(long amount, int rate) {
        return (amount * rate + WHOLE / 2) / WHOLE;
    }
}
