package io.windlass.kernel.packed;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the short ASCII fields of a batch's items contiguously in one array. Filled item by item
 * on one thread, then readable on any.
 *
 * <pre>
 *   place of a field   0 if not set, else: start 24 bits | length + 1, 8 bits
 * </pre>
 */
public final class ItemTexts {
    /** The maximum length of a field. */
    public static final int CHARS_MAX = 200;

    private static final int LENGTH_BITS = 8;
    private static final int LENGTH_MASK = (1 << LENGTH_BITS) - 1;
    private static final int START_MAX = 1 << (32 - LENGTH_BITS - 1);
    private static final int USUAL_ITEM_BYTES = 80;

    private final int fields;
    private final View[] views;
    private Optional<Nested> object = Optional.empty();
    private byte[] bytes;
    private int[] places;
    private int length;
    private int count;

    /** A field whose value is an object of strings. */
    public record Nested(int field, Map<String, String> members) {}

    /** Creates an empty store for about {@code items} items, at least one, with {@code fields} fields each. */
    public ItemTexts(int fields, int items) {
        this.fields = fields;
        this.bytes = new byte[items * USUAL_ITEM_BYTES];
        this.places = new int[items * fields];
        this.views = new View[fields];
        Arrays.setAll(views, field -> new View());
    }

    /** The number of items, including the current one. */
    public int count() {
        return count;
    }

    /** Begins the next item. */
    public void begin() {
        object = Optional.empty();
        count++;
        if (count * fields > places.length) {
            places = Arrays.copyOf(places, places.length * 2);
        }
    }

    /**
     * Sets a field of the current item. Returns false and sets nothing if the text is not ASCII or
     * does not fit.
     */
    public boolean set(int field, char[] chars, int from, int charCount) {
        if (!makeRoom(charCount)) {
            return false;
        }
        int all = 0;
        for (int i = 0; i < charCount; i++) {
            char c = chars[from + i];
            all |= c;
            bytes[length + i] = (byte) c;
        }
        if (all >= 0x80) {
            return false;
        }
        keep(field, charCount);
        return true;
    }

    /** The same for bytes that are known to be ASCII. */
    public boolean set(int field, byte[] ascii, int from, int byteCount) {
        if (!makeRoom(byteCount)) {
            return false;
        }
        System.arraycopy(ascii, from, bytes, length, byteCount);
        keep(field, byteCount);
        return true;
    }

    private boolean makeRoom(int charCount) {
        if (charCount > CHARS_MAX || length + charCount >= START_MAX) {
            return false;
        }
        if (length + charCount > bytes.length) {
            bytes = Arrays.copyOf(bytes, bytes.length * 2 + charCount);
        }
        return true;
    }

    private void keep(int field, int charCount) {
        places[(count - 1) * fields + field] = (length << LENGTH_BITS) | (charCount + 1);
        length += charCount;
    }

    /** Takes back the current item. */
    public void cancel() {
        count--;
        Arrays.fill(places, count * fields, (count + 1) * fields, 0);
    }

    /** Whether a field of the current item is set. */
    public boolean isSet(int field) {
        return places[(count - 1) * fields + field] != 0;
    }

    /**
     * A view of a field of the current item, empty if it is not set. Valid until the next item
     * begins.
     */
    public CharSequence view(int field) {
        int place = places[(count - 1) * fields + field];
        return views[field].of(bytes, place >>> LENGTH_BITS, Math.max(0, lengthAt(place)));
    }

    /** The one object that the current item may have. It does not count as {@linkplain #isSet set}. */
    public Optional<Nested> object() {
        return object;
    }

    public void setObject(Nested nested) {
        object = Optional.of(nested);
    }

    /** Ends a hash with a field of the current item; the field must be set. */
    public Id128 hash(int field, Sha256 sha256) {
        int place = places[(count - 1) * fields + field];
        return sha256.of(bytes, place >>> LENGTH_BITS, lengthAt(place));
    }

    /** A field of an item, empty if it is not set. */
    public String text(int item, int field) {
        int place = places[item * fields + field];
        return new String(bytes, place >>> LENGTH_BITS, Math.max(0, lengthAt(place)), StandardCharsets.ISO_8859_1);
    }

    /** Receives the bytes of a field. */
    @FunctionalInterface
    public interface Taker<E extends Exception> {
        /** Receives a range of {@code array}, which must not be modified. */
        void take(byte[] array, int offset, int length) throws E;
    }

    /** Passes a field, which must be set, to {@code taker} without copying it. */
    public <E extends Exception> void show(int item, int field, Taker<E> taker) throws E {
        int place = places[item * fields + field];
        taker.take(bytes, place >>> LENGTH_BITS, lengthAt(place));
    }

    private static int lengthAt(int place) {
        return (place & LENGTH_MASK) - 1;
    }

    /** A reusable view of ASCII text in a byte array. */
    private static final class View implements CharSequence {
        private byte[] array;
        private int start;
        private int size;

        View of(byte[] in, int newStart, int newSize) {
            array = in;
            start = newStart;
            size = newSize;
            return this;
        }

        @Override
        public int length() {
            return size;
        }

        @Override
        public char charAt(int index) {
            return (char) array[start + index];
        }

        @Override
        public CharSequence subSequence(int from, int to) {
            return toString().substring(from, to);
        }

        @Override
        public String toString() {
            return new String(array, start, size, StandardCharsets.ISO_8859_1);
        }
    }
}
