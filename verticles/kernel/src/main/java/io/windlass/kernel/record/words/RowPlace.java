package io.windlass.kernel.record.words;

/**
 * A cursor over the words of a row, which are filled from their highest bits down. A value never
 * spans words.
 */
public class RowPlace {
    private int next;
    private int free;
    private boolean hasText;

    /** Advances past a value of {@code width} bits, 1 to 64. */
    public final void skip(int width) {
        if (free < width) {
            next++;
            free = Long.SIZE;
        }
        free -= width;
    }

    /** Advances past the reference of a text, which has a word of its own. */
    public void skipText() {
        align();
        skip(Long.SIZE);
        hasText = true;
    }

    /** Whether the cursor has passed a text. */
    public final boolean hasText() {
        return hasText;
    }

    /** Aligns the next value to a word boundary. */
    public final void align() {
        free = 0;
    }

    /** The number of words used so far, including a partial one. */
    public final int count() {
        return next;
    }

    /** The index of the word that holds the last value. */
    final int word() {
        return next - 1;
    }

    /** The bit offset of the last value in its word. */
    final int shift() {
        return free;
    }

    /** A mask of the lowest {@code width} bits. */
    public static long mask(int width) {
        return -1L >>> (Long.SIZE - width);
    }
}
