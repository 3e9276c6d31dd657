package io.windlass.kernel.record.words;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.table.ByteStore;
import java.util.Arrays;
import java.util.function.LongFunction;

/**
 * Keeps the texts of rows in the byte store, whatever their length.
 *
 * <pre>
 *   reference 0     the empty text
 *   above 0         one string of the store
 *   below 0         negated, a string of references u64 to the parts of the text; only from format 5 on
 * </pre>
 */
final class RowTexts {
    private static final int STRING_BYTES_MAX = 0xFFFF;

    /** Short parts waste little at the ends of the store's chunks. */
    private static final int PART_BYTES = 8_190;

    private static final byte[] NOTHING = {};

    private RowTexts() {}

    static byte[] get(long reference, LongFunction<byte[]> store) {
        if (reference >= 0) {
            return reference == 0 ? NOTHING : store.apply(reference);
        }
        Sink text = new Sink(2 * STRING_BYTES_MAX);
        for (Source parts = new Source(store.apply(-reference)); parts.remaining() > 0; ) {
            text.raw(store.apply(parts.u64()));
        }
        return text.toBytes();
    }

    /** Returns the reference of {@code value}, which is {@code known} if the text is unchanged. */
    static long replace(long known, byte[] value, ByteStore store) {
        if (value.length > 0 && Arrays.equals(get(known, store::get), value)) {
            return known;
        }
        if (known > 0 && value.length > 0 && value.length <= STRING_BYTES_MAX) {
            return store.replace(known, value);
        }
        remove(known, store);
        return value.length == 0 ? 0 : add(value, store);
    }

    private static long add(byte[] value, ByteStore store) {
        if (value.length <= STRING_BYTES_MAX) {
            return store.add(value);
        }
        Sink parts = new Sink(64);
        for (int from = 0; from < value.length; from += PART_BYTES) {
            parts.u64(store.add(Arrays.copyOfRange(value, from, Math.min(value.length, from + PART_BYTES))));
        }
        return -store.add(parts.toBytes());
    }

    private static void remove(long reference, ByteStore store) {
        if (reference < 0) {
            for (Source parts = new Source(store.get(-reference)); parts.remaining() > 0; ) {
                store.remove(parts.u64());
            }
        }
        if (reference != 0) {
            store.remove(Math.abs(reference));
        }
    }
}
