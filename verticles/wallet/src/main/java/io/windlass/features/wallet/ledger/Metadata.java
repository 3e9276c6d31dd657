package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.table.ByteStore;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Client-defined strings on an account or transfer, sorted by name, so that equal metadata has
 * equal bytes.
 *
 * @param texts by name; never changed after construction
 */
public record Metadata(SortedMap<String, String> texts) implements Document {
    /** The size to reserve for a command with metadata. */
    public static final int COMMAND_BYTES = 8_192;

    public static final Metadata NONE = new Metadata(new TreeMap<>());
    private static final int CAPACITY = 256;

    public Metadata {
        texts = Collections.unmodifiableSortedMap(texts);
    }

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    @Override
    public void write(DocumentWriter out) {
        Answer.texts(texts).write(out);
    }

    public void write(Sink sink) {
        sink.u8(texts.size());
        for (Map.Entry<String, String> text : texts.entrySet()) {
            sink.text(text.getKey()).text(text.getValue());
        }
    }

    public boolean isLongerThan(Metadata other) {
        return toBytes().length > other.toBytes().length;
    }

    byte[] toBytes() {
        Sink sink = new Sink(CAPACITY);
        write(sink);
        return sink.toBytes();
    }

    /** The metadata under a reference, which is 0 for none. */
    static Metadata stored(ByteStore bytes, long reference) {
        return reference == 0 ? NONE : read(new Source(bytes.get(reference)));
    }

    public static Metadata read(Source source) {
        SortedMap<String, String> texts = new TreeMap<>();
        int count = source.u8();
        for (int i = 0; i < count; i++) {
            String name = source.text();
            texts.put(name, source.text());
        }
        return new Metadata(texts);
    }
}
