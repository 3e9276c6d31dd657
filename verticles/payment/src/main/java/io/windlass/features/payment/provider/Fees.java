package io.windlass.features.payment.provider;

/** The arithmetic of the house's commission. */
public class Fees {
    public static final int WHOLE = 10_000;

    /** The fee of an amount at a rate in hundredths of a percent, rounded half up. */
    public long of(long amount, int rate) {
        return (amount * rate + WHOLE / 2) / WHOLE;
    }
}
