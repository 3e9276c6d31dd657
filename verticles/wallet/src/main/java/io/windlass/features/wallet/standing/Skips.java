package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * The sequences of the newest events at which an account's version was a multiple of 64, of 64^2
 * and of 64^3; 0 for none.
 *
 * <pre>
 *   version   ... 4096 --63 steps-- 4160 --63 steps-- 4224 ... 4230 (row)
 *   by 1              &lt;------------------------------------------
 *   by 64         &lt;----------------&lt;-----------------  row.by64
 *   by 4096       &lt;------------------------------------ row.by4096
 * </pre>
 *
 * <p>A walk to an older version enters at the row's link of the highest level that does not lie
 * before it and goes down a level when the next step would pass it: at most 63 steps on each of the
 * lower levels.
 */
public record Skips(long by64, long by4096, long by262144) {
    public static final Skips NONE = new Skips(0, 0, 0);
    public static final int WORDS = 3;
    private static final int BITS = 6;
    private static final int LEVELS = 3;

    /**
     * The number of levels on which an event links back to an older one, 0 to 3, by the account's
     * version after it.
     */
    public static int levels(long version) {
        int zeros = Long.numberOfTrailingZeros(version);
        return zeros < BITS ? 0 : Math.min(zeros / BITS, LEVELS);
    }

    /** The links to store in an event: the lowest {@code levels}, with the others set to 0. */
    public Skips named(int levels) {
        if (levels == 0) {
            return NONE;
        }
        return new Skips(by64, levels > 1 ? by4096 : 0, levels > 2 ? by262144 : 0);
    }

    /** The links after an event at {@code sequence} has brought the account to {@code version}. */
    public Skips after(long version, long sequence) {
        int levels = levels(version);
        return new Skips(
                levels > 0 ? sequence : by64, levels > 1 ? sequence : by4096, levels > 2 ? sequence : by262144);
    }

    /** The link of a level, from 0. */
    public long at(int level) {
        return level == 0 ? by64 : level == 1 ? by4096 : by262144;
    }

    public void write(Sink sink, int levels) {
        for (int level = 0; level < levels; level++) {
            sink.u64(at(level));
        }
    }

    public static Skips read(Source source, int levels) {
        long by64 = levels > 0 ? source.u64() : 0;
        long by4096 = levels > 1 ? source.u64() : 0;
        return new Skips(by64, by4096, levels > 2 ? source.u64() : 0);
    }
}
