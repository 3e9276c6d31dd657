package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.record.Since;

/**
 * A transfer of a group.
 *
 * @param transfer under the id of the group
 * @param from the partition of the source account, {@link #HERE} if it is the coordinator's
 * @param to the partition of the destination account, or {@link #HERE}
 * @param skipped the number of earlier legs of the request that got nothing, and are not stored. It takes the top byte
 *     of {@code to}
 */
public record Leg(
        Transfer transfer, int from, int to, @Since(5) int skipped) {
    /** Stands for the partition that coordinates the group: that of the first source account. */
    public static final int HERE = 0;

    private static final int PARTITION_BITS = 24;

    public Leg(Transfer transfer, int from, int to) {
        this(transfer, from, to, 0);
    }

    public boolean isHere() {
        return from == HERE && to == HERE;
    }

    void write(Sink sink) {
        transfer.write(sink);
        sink.u32(from).u32(skipped << PARTITION_BITS | to);
    }

    static Leg read(Source source) {
        Transfer transfer = Transfer.read(source);
        int from = source.u32();
        int to = source.u32();
        return new Leg(transfer, from, to & ((1 << PARTITION_BITS) - 1), to >>> PARTITION_BITS);
    }
}
