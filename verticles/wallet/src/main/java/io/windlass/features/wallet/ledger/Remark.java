package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.Optional;

/** The description and the metadata of a hold, or of one leg of a group. */
public record Remark(String description, Metadata metadata) {
    /** The format that remarks, sweeps and the further powers of operators came with. */
    public static final int FORMAT = 4;

    /** Empty if both are. */
    public static Optional<Remark> of(String description, Metadata metadata) {
        return description.isEmpty() && metadata.isEmpty()
                ? Optional.empty()
                : Optional.of(new Remark(description, metadata));
    }

    /** Its size in a message. */
    public int bytes() {
        Sink sink = new Sink(0);
        write(sink);
        return sink.length();
    }

    public void write(Sink sink) {
        metadata.write(sink.text(description));
    }

    public static Remark read(Source source) {
        return new Remark(source.text(), Metadata.read(source));
    }
}
