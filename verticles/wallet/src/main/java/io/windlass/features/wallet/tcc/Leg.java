package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transfer;

/**
 * A transfer of a group.
 *
 * @param transfer under the id of the group
 * @param from the partition of the source account, {@link #HERE} if it is the coordinator's
 * @param to the partition of the destination account, or {@link #HERE}
 */
public record Leg(Transfer transfer, int from, int to) {
    /** Stands for the partition that coordinates the group: that of the first source account. */
    public static final int HERE = 0;

    public boolean isHere() {
        return from == HERE && to == HERE;
    }

    void write(Sink sink) {
        transfer.write(sink);
        sink.u32(from).u32(to);
    }

    static Leg read(Source source) {
        return new Leg(Transfer.read(source), source.u32(), source.u32());
    }
}
