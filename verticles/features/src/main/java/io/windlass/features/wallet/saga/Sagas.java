package io.windlass.features.wallet.saga;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.function.BiConsumer;

/** The open transfers to other partitions. */
public final class Sagas {
    private static final int USUAL_BYTES = 96;

    private final Rows<OpenTransfer> open;
    private final ByteStore bytes;
    private final BiConsumer<EndTransfer, Moment> onEnd;

    /** Creates the state; {@code onEnd} hears the outcome of each transfer. */
    public Sagas(TableSource source, BiConsumer<EndTransfer, Moment> onEnd) {
        this.open = source.rows(OpenTransfer.ROWS);
        this.bytes = source.bytes();
        this.onEnd = onEnd;
    }

    static Sagas of(Wallets state) {
        return state.part(Sagas.class);
    }

    /** The sequence at which an open transfer has taken this id, or 0. */
    public long begun(Id128 source, Id128 id) {
        return open.count() == 0 ? 0 : open.word(Key.of(source, id), OpenTransfer.SEQUENCE, 0);
    }

    OpenTransfer open(Id128 source, Id128 id) {
        return open.find(Key.of(source, id))
                .orElseThrow(() -> new Invariant("a transfer ends that is not open"));
    }

    Transfer transfer(OpenTransfer row) {
        return Transfer.read(new Source(bytes.get(row.reference())));
    }

    void begin(Transfer transfer, int partition, Moment moment) {
        Sink sink = new Sink(USUAL_BYTES);
        transfer.write(sink);
        open.put(
                new OpenTransfer(
                        transfer.from().name(),
                        transfer.id().value(),
                        moment.sequence(),
                        moment.timeNanos(),
                        partition,
                        bytes.add(sink.toBytes())));
    }

    void end(EndTransfer end, Moment moment) {
        OpenTransfer row = open(end.source(), end.id());
        bytes.remove(row.reference());
        open.remove(row.key());
        onEnd.accept(end, moment);
    }
}
