package io.windlass.kernel.rule;

import java.util.function.IntPredicate;

/** An append-only table stores a value that changes as rows numbered from 0. */
public final class Generations {
    private Generations() {}

    /** Counts such rows with a logarithmic number of look-ups. */
    public static int count(IntPredicate exists) {
        int known = 0;
        int step = 1;
        while (exists.test(known + step - 1)) {
            known += step;
            step *= 2;
        }
        for (step /= 2; step > 0; step /= 2) {
            known += exists.test(known + step - 1) ? step : 0;
        }
        return known;
    }
}
