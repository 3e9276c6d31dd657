package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/** The description and the metadata of a hold that has some. The row ends with the hold, whose last event has them. */
public record HoldRemark(Hold.Id id, @Tenant int tenant, Remark remark) {
    public static final RecordTable<Hold.Id, HoldRemark> ROWS =
            RecordTable.of("hold-remarks", Hold.Id.class, HoldRemark.class);

    private static final int PRESENT = 2;

    /** Writes the byte of a released {@code flag}, in which the value 2 tells that a remark follows. */
    static void writeWith(boolean flag, Optional<Remark> remark, Sink sink) {
        sink.u8((flag ? 1 : 0) | (remark.isPresent() ? PRESENT : 0));
        remark.ifPresent(one -> one.write(sink));
    }

    /** Reads the remark that follows such a byte. */
    static Optional<Remark> after(int flags, Source source) {
        return (flags & PRESENT) == 0 ? Optional.empty() : Optional.of(Remark.read(source));
    }
}
