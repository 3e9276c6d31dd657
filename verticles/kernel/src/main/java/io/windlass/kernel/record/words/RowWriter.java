package io.windlass.kernel.record.words;

import io.windlass.kernel.table.ByteStore;
import java.util.Optional;

/**
 * Writes the words of a row. Texts go to the byte store and their references into the row; an
 * unchanged text keeps its reference.
 */
public final class RowWriter extends RowPlace {
    private static final byte[] NOTHING = {};

    private final long[] words;
    private final Optional<long[]> before;
    private final Optional<ByteStore> store;

    /**
     * A writer of a row.
     *
     * @param words all 0
     * @param before the words of the row that this one replaces
     */
    public RowWriter(long[] words, Optional<long[]> before, ByteStore store) {
        this.words = words;
        this.before = before;
        this.store = Optional.of(store);
    }

    /** A writer of a row without texts. */
    public RowWriter(long[] words) {
        this.words = words;
        this.before = Optional.empty();
        this.store = Optional.empty();
    }

    /** Writes the lowest {@code width} bits of a value, 1 to 64. */
    public void bits(long value, int width) {
        skip(width);
        words[word()] |= (value & mask(width)) << shift();
    }

    /** Writes an empty text, freeing the text of the replaced row. */
    @Override
    public void skipText() {
        text(NOTHING);
    }

    /** Writes a byte string. One of more than 65,535 bytes needs format 5. */
    public void text(byte[] value) {
        super.skipText();
        long known = before.isPresent() ? before.get()[word()] : 0;
        if (known != 0 || value.length > 0) {
            words[word()] = RowTexts.replace(known, value, store.orElseThrow());
        }
    }
}
