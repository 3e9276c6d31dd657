package io.windlass.kernel.record.words;

import java.util.function.LongFunction;

/** Reads the values of a row in the order in which {@link RowWriter} wrote them. */
public final class RowReader extends RowPlace {

    private final long[] words;
    private final LongFunction<byte[]> store;

    /** Creates a reader; {@code store} resolves references to the byte store. */
    public RowReader(long[] words, LongFunction<byte[]> store) {
        this.words = words;
        this.store = store;
    }

    /** Reads {@code width} bits, 1 to 64, zero-extended. */
    public long bits(int width) {
        skip(width);
        return words[word()] >>> shift() & mask(width);
    }

    /** Reads a byte string. */
    public byte[] text() {
        skipText();
        return RowTexts.get(words[word()], store);
    }
}
