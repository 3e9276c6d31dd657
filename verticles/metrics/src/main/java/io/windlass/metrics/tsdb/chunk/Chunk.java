package io.windlass.metrics.tsdb.chunk;

import java.util.function.IntToDoubleFunction;

/**
 * Samples in order of time, packed into bytes.
 *
 * <pre>
 *   head     count | length of the body in bytes | first time | last time - first time
 *            each a number that tells its width, then up to the next whole byte
 *   body     the steps between the times | numbers of the values
 *            of samples that stand for others: ... | 14, 4 bits | numbers of the counts, the sums
 *            and the values
 *   numbers  kind, 4 bits | the values
 *   values   kind 0 to 9: whole numbers, which that power of ten divides; as they are or as steps
 *            kind 15: each as the bits in which it differs from the one before it (Gorilla)
 * </pre>
 *
 * <p>Every value comes back with the same bits, those of NaN and -0.0 too.
 */
public final class Chunk {
    private static final int KIND_BITS = 4;
    private static final int DIFFERENCES = 15;
    private static final int TOTALS = 14;
    private static final int ZEROS_BITS = 5;
    private static final int ZEROS_MAX = 31;
    private static final int LENGTH_BITS = 6;
    private static final double WHOLE_MAX = 1L << 53;
    private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

    private Chunk() {}

    /**
     * The head of a chunk.
     *
     * @param end the byte behind its body
     */
    record Head(int count, long first, long last, int body, int end) {
        static Head read(byte[] bytes, int offset) {
            Bits in = new Bits(bytes, offset);
            int count = (int) in.getNumber();
            int length = (int) in.getNumber();
            long first = in.getNumber();
            long last = first + in.getNumber();
            in.align();
            int end = in.length() + length;
            if (count <= 0 || length < 0 || end + Bits.SLACK > bytes.length) {
                throw new IllegalStateException("a chunk of samples is damaged");
            }
            return new Head(count, first, last, in.length(), end);
        }

        public boolean touches(long fromMillis, long toMillis) {
            return first <= toMillis && last >= fromMillis;
        }
    }

    /** Appends the samples from one index up to another as a chunk. */
    public static void write(SampleList samples, int from, int to, Bits out) {
        int count = to - from;
        Bits body = new Bits();
        long[] numbers = new long[count];
        for (int i = 1; i < count; i++) {
            numbers[i - 1] = samples.time(from + i) - samples.time(from + i - 1);
        }
        Frames.write(numbers, count - 1, body);
        if (samples.hasTotals()) {
            body.put(TOTALS, KIND_BITS);
            writeValues(values(count, i -> samples.count(from + i)), numbers, body);
            writeValues(values(count, i -> samples.sum(from + i)), numbers, body);
        }
        writeValues(values(count, i -> samples.value(from + i)), numbers, body);
        out.putNumber(count);
        out.putNumber(body.length());
        out.putNumber(samples.time(from));
        out.putNumber(samples.time(to - 1) - samples.time(from));
        out.align();
        out.putBytes(body.array(), body.length());
    }

    private static double[] values(int count, IntToDoubleFunction value) {
        double[] values = new double[count];
        for (int i = 0; i < count; i++) {
            values[i] = value.applyAsDouble(i);
        }
        return values;
    }

    private static void writeValues(double[] values, long[] numbers, Bits body) {
        int power = power(values);
        if (power < POWERS.length) {
            body.put(power, KIND_BITS);
            for (int i = 0; i < values.length; i++) {
                numbers[i] = Math.round(values[i] * POWERS[power]);
            }
            writeWhole(numbers, values.length, body);
        } else {
            body.put(DIFFERENCES, KIND_BITS);
            writeDifferences(values, body);
        }
    }

    /** Appends the samples of a chunk that lie in a time range. They are decoded in the arrays of the list. */
    static void readWithin(byte[] bytes, Head head, long fromMillis, long toMillis, SampleList into) {
        if (!head.touches(fromMillis, toMillis)) {
            return;
        }
        Bits in = new Bits(bytes, head.body());
        int from = into.size();
        int to = from + head.count();
        into.grow(to);
        into.times[from] = head.first();
        Frames.read(in, into.times, from + 1, to, true);
        int kind = (int) in.get(KIND_BITS);
        if (kind == TOTALS) {
            into.giveTotals();
            readValues(in, (int) in.get(KIND_BITS), into.counts, from, to, into);
            readValues(in, (int) in.get(KIND_BITS), into.sums, from, to, into);
        }
        readValues(in, kind == TOTALS ? (int) in.get(KIND_BITS) : kind, into.values, from, to, into);
        into.extend(to, kind == TOTALS);
        if (head.first() < fromMillis || head.last() > toMillis) {
            into.keepWithin(from, fromMillis, toMillis);
        }
    }

    private static void readValues(Bits in, int kind, double[] values, int from, int to, SampleList list) {
        if (kind == DIFFERENCES) {
            readDifferences(in, values, from, to);
            return;
        }
        long[] numbers = list.scratch(to - from);
        boolean isInSteps = in.get(1) == 1;
        numbers[0] = isInSteps ? in.getNumber() : 0;
        Frames.read(in, numbers, isInSteps ? 1 : 0, to - from, isInSteps);
        double power = POWERS[kind];
        for (int i = from; i < to; i++) {
            values[i] = numbers[i - from] / power;
        }
    }

    /** The smallest power of ten that makes all values whole; too large a one if there is none. */
    private static int power(double[] values) {
        int power = 0;
        for (double value : values) {
            while (power < POWERS.length && !isWhole(value, POWERS[power])) {
                power++;
            }
        }
        for (int i = 0; power < POWERS.length && i < values.length; i++) {
            if (!isWhole(values[i], POWERS[power])) {
                return POWERS.length;
            }
        }
        return power;
    }

    private static boolean isWhole(double value, double power) {
        double scaled = value * power;
        if (!(Math.abs(scaled) < WHOLE_MAX)) {
            return false;
        }
        double back = Math.round(scaled) / power;
        return Double.doubleToRawLongBits(back) == Double.doubleToRawLongBits(value);
    }

    /** Whichever is shorter: the numbers, or the first one and the steps between them. */
    private static void writeWhole(long[] numbers, int count, Bits out) {
        long[] steps = new long[count];
        for (int i = 1; i < count; i++) {
            steps[i - 1] = numbers[i] - numbers[i - 1];
        }
        boolean isInSteps = Frames.bits(steps, count - 1) < Frames.bits(numbers, count);
        out.put(isInSteps ? 1 : 0, 1);
        if (isInSteps) {
            out.putNumber(numbers[0]);
            Frames.write(steps, count - 1, out);
        } else {
            Frames.write(numbers, count, out);
        }
    }

    private static void writeDifferences(double[] values, Bits out) {
        long before = Double.doubleToRawLongBits(values[0]);
        out.put(before, Long.SIZE);
        int zeros = 0;
        int length = 0;
        for (int i = 1; i < values.length; i++) {
            long bits = Double.doubleToRawLongBits(values[i]);
            long difference = bits ^ before;
            before = bits;
            out.put(difference == 0 ? 0 : 1, 1);
            if (difference == 0) {
                continue;
            }
            int leading = Math.min(ZEROS_MAX, Long.numberOfLeadingZeros(difference));
            int trailing = Long.numberOfTrailingZeros(difference);
            boolean fits = length > 0 && leading >= zeros && trailing >= Long.SIZE - zeros - length;
            out.put(fits ? 0 : 1, 1);
            if (!fits) {
                zeros = leading;
                length = Long.SIZE - leading - trailing;
                out.put(zeros, ZEROS_BITS);
                out.put(length - 1, LENGTH_BITS);
            }
            out.put(difference >>> (Long.SIZE - zeros - length), length);
        }
    }

    private static void readDifferences(Bits in, double[] values, int from, int to) {
        long bits = in.get(Long.SIZE);
        int zeros = 0;
        int length = 0;
        for (int i = from; i < to; i++) {
            if (i > from && in.get(1) == 1) {
                if (in.get(1) == 1) {
                    zeros = (int) in.get(ZEROS_BITS);
                    length = (int) in.get(LENGTH_BITS) + 1;
                }
                bits ^= in.get(length) << (Long.SIZE - zeros - length);
            }
            values[i] = Double.longBitsToDouble(bits);
        }
    }
}
