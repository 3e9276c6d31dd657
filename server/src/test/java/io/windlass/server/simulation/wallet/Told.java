package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.LittleEndian;
import java.util.Set;

/**
 * The result of one packed transfer, parsed independently of the product.
 *
 * @param index which command of the batch it is about
 * @param code what became of it
 * @param flags 1 replayed, 2 pending, 4 and 8 the balances are there
 * @param position partition and sequence
 */
public record Told(int index, int code, int flags, Place position, long timeNanos, long fromBalance, long toBalance) {
    private static final int BYTES = 48;
    private static final int REPLAYED = 1;
    private static final int PENDING = 2;
    private static final int BALANCES = 4 | 8;
    private static final Set<Integer> UNAVAILABLE = Set.of(16, 17, 18, 19, 20, 21, 26, 27, 29);

    /** A position in the log; zeros if nothing was logged. */
    public record Place(int partition, long sequence) {
        static final Place NOWHERE = new Place(0, 0);
    }

    public static Told read(byte[] results, int index) {
        int at = index * BYTES;
        return new Told(
                LittleEndian.u32(results, at),
                LittleEndian.u16(results, at + 4),
                LittleEndian.u16(results, at + 6),
                new Place(LittleEndian.u32(results, at + 40), LittleEndian.u64(results, at + 8)),
                LittleEndian.u64(results, at + 16),
                LittleEndian.u64(results, at + 24),
                LittleEndian.u64(results, at + 32));
    }

    boolean isUnavailable() {
        return UNAVAILABLE.contains(code);
    }

    boolean isPending() {
        return (flags & PENDING) != 0;
    }

    boolean isReplayed() {
        return (flags & REPLAYED) != 0;
    }

    boolean hasBalances() {
        return (flags & BALANCES) == BALANCES;
    }

    /** Whether the result has only a code. */
    boolean isBare() {
        boolean nothing = timeNanos == 0 && fromBalance == 0 && toBalance == 0;
        return nothing && flags == 0 && position.equals(Place.NOWHERE);
    }
}
