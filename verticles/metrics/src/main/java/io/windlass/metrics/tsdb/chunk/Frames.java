package io.windlass.metrics.tsdb.chunk;

/**
 * Frame-of-reference encoding: each frame stores its minimum and the bit-packed offsets from it.
 */
final class Frames {
    private static final int FRAME = 32;
    private static final int WIDTH_BITS = 7;

    private Frames() {}

    /** Writes {@code count} numbers; a leading bit marks that all are equal. */
    static void write(long[] numbers, int count, Bits out) {
        if (count == 0) {
            return;
        }
        boolean isSame = isSame(numbers, count);
        out.put(isSame ? 1 : 0, 1);
        if (isSame) {
            out.putNumber(numbers[0]);
            return;
        }
        for (int from = 0; from < count; from += FRAME) {
            int to = Math.min(count, from + FRAME);
            long least = least(numbers, from, to);
            int width = width(numbers, from, to, least);
            out.putNumber(least);
            out.put(width, WIDTH_BITS);
            for (int i = from; width > 0 && i < to; i++) {
                out.put(numbers[i] - least, width);
            }
        }
    }

    /** Reads numbers into a part of an array; each of {@code areSteps} is added to the element before it. */
    static void read(Bits in, long[] into, int from, int to, boolean areSteps) {
        boolean isSame = from < to && in.get(1) == 1;
        long before = areSteps ? into[from - 1] : 0;
        for (int at = from; at < to; ) {
            long least = in.getNumber();
            int width = isSame ? 0 : (int) in.get(WIDTH_BITS);
            for (int end = isSame ? to : Math.min(to, at + FRAME); at < end; at++) {
                into[at] = before + least + (width == 0 ? 0 : in.get(width));
                before = areSteps ? into[at] : 0;
            }
        }
    }

    /** About how many bits the numbers take. */
    static long bits(long[] numbers, int count) {
        if (count == 0 || isSame(numbers, count)) {
            return 0;
        }
        long bits = 0;
        for (int from = 0; from < count; from += FRAME) {
            int to = Math.min(count, from + FRAME);
            long least = least(numbers, from, to);
            long frame = (long) (to - from) * width(numbers, from, to, least);
            bits += frame + Bits.width(Math.abs(least));
        }
        return bits;
    }

    private static boolean isSame(long[] numbers, int count) {
        for (int i = 1; i < count; i++) {
            if (numbers[i] != numbers[0]) {
                return false;
            }
        }
        return true;
    }

    private static long least(long[] numbers, int from, int to) {
        long least = numbers[from];
        for (int i = from + 1; i < to; i++) {
            least = Math.min(least, numbers[i]);
        }
        return least;
    }

    private static int width(long[] numbers, int from, int to, long least) {
        long all = 0;
        for (int i = from; i < to; i++) {
            all |= numbers[i] - least;
        }
        return Bits.width(all);
    }
}
