package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.Since;
import java.util.Optional;

/**
 * The description and the metadata of a hold, or of one leg of a group.
 *
 * @param reference that of a hold, which its capture in a group and the reversal of that inherit. It is stored behind
 *     the description and a control character, which no client can send in either
 */
public record Remark(
        String description, Metadata metadata, @Since(5) Optional<String> reference) {
    /** The format that remarks, sweeps and the further powers of operators came with. */
    public static final int FORMAT = 4;

    private static final String SEPARATOR = "\0";

    /** Empty if both are. */
    public static Optional<Remark> of(String description, Metadata metadata) {
        return of(description, metadata, Optional.empty());
    }

    public static Optional<Remark> of(String description, Metadata metadata, Optional<String> reference) {
        return description.isEmpty() && metadata.isEmpty() && reference.isEmpty()
                ? Optional.empty()
                : Optional.of(new Remark(description, metadata, reference));
    }

    /** The part that the client has written, which a repeated request must have too. */
    public Optional<Remark> texts() {
        return of(description, metadata);
    }

    /** Its size in a message. */
    public int bytes() {
        Sink sink = new Sink(0);
        write(sink);
        return sink.length();
    }

    public void write(Sink sink) {
        metadata.write(
                sink.text(reference.map(text -> description + SEPARATOR + text).orElse(description)));
    }

    public static Remark read(Source source) {
        String[] texts = source.text().split(SEPARATOR, 2);
        return new Remark(texts[0], Metadata.read(source), texts.length > 1 ? Optional.of(texts[1]) : Optional.empty());
    }
}
