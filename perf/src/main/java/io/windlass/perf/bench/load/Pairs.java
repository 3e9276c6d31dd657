package io.windlass.perf.bench.load;

import java.util.SplittableRandom;

/**
 * Draws pairs of customers without allocating. A configurable share of the pairs spans two
 * partitions.
 */
final class Pairs {
    private final BenchAccounts accounts;
    private final Skew.Draw draw;
    private final boolean hasHotSide;
    private final double crossShare;
    private final SplittableRandom random = new SplittableRandom();
    private double refusedShare;
    private int from;
    private int to;

    /** Creates a generator; {@code crossShare}, 0 to 1, is the share of cross-partition pairs. */
    Pairs(BenchAccounts accounts, Skew skew, double crossShare) {
        this.crossShare = crossShare;
        this.accounts = accounts;
        this.draw = skew.over(accounts.count());
        this.hasHotSide = skew == Skew.ONE;
    }

    /** Draws the next pair. */
    void next() {
        from = draw.next(random);
        to = hasHotSide ? random.nextInt(accounts.count()) : draw.next(random);
        boolean isCrossing = crossShare > 0 && random.nextDouble() < crossShare;
        while (to == from || accounts.areTogether(from, to) == isCrossing) {
            to = random.nextInt(accounts.count());
        }
        if (hasHotSide && random.nextBoolean()) {
            int hot = from;
            from = to;
            to = hot;
        }
    }

    void refuse(double share) {
        refusedShare = share;
    }

    /** Draws whether a transfer asks for more than its payer has. */
    boolean overdraws() {
        return refusedShare > 0 && random.nextDouble() < refusedShare;
    }

    int from() {
        return from;
    }

    int to() {
        return to;
    }
}
