package io.windlass.metrics.tsdb.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Series;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChunkTest {
    private static final long START = 1_700_000_000_000L;
    private static final double[] ODD = {
        0.0,
        -0.0,
        Double.NaN,
        Double.longBitsToDouble(Series.STALE),
        Double.POSITIVE_INFINITY,
        Double.NEGATIVE_INFINITY,
        Double.MIN_VALUE,
        Double.MAX_VALUE,
        1L << 53,
        -(1L << 53) + 1,
        Long.MAX_VALUE,
        0.1 + 0.2,
        1e-9,
        1e22
    };

    @Test
    void everyValueComesBackWithTheSameBits() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int places = random.nextInt(12);
            double power = Math.pow(10, places);
            assertComesBack(random, () -> ODD[random.nextInt(ODD.length)]);
            assertComesBack(random, () -> random.nextInt(100_000) / power);
            assertComesBack(random, random::nextGaussian);
            assertComesBack(random, () -> Double.longBitsToDouble(random.nextLong()));
            assertComesBack(random, () -> random.nextBoolean() ? 7 : ODD[random.nextInt(2)]);
        }
    }

    @Test
    void countsAndSumsComeBackWithTheSamplesThatStandForOthers() {
        SampleList samples = new SampleList(0);
        samples.add(START, 7);
        samples.add(START + 5, 0.5, 240, 0.1 + 0.2);
        Bits bits = new Bits();
        Chunk.write(samples, 0, 2, bits);
        SampleList back = new SampleList(0);
        back.add(START - 1, 3);
        Chunk.readWithin(bits.toBytes(), Chunk.Head.read(bits.toBytes(), 0), Long.MIN_VALUE, Long.MAX_VALUE, back);

        assertEquals(
                List.of(1.0, 1.0, 240.0),
                IntStream.range(0, 3).mapToObj(back::count).toList());
        assertEquals(
                List.of(3.0, 7.0, 0.1 + 0.2),
                IntStream.range(0, 3).mapToObj(back::sum).toList());
    }

    private static void assertComesBack(Random random, DoubleSupplier values) {
        SampleList samples = new SampleList(0);
        long time = START;
        int jitter = 1 << random.nextInt(30);
        int count = 1 + random.nextInt(500);
        for (int i = 0; i < count; i++) {
            samples.add(time, values.getAsDouble());
            time += 1 + random.nextInt(jitter);
        }
        Bits bits = new Bits();
        Chunk.write(samples, 0, count, bits);
        byte[] bytes = bits.toBytes();
        SampleList back = new SampleList(0);
        Chunk.Head head = Chunk.Head.read(bytes, 0);
        Chunk.readWithin(bytes, head, Long.MIN_VALUE, Long.MAX_VALUE, back);

        assertEquals(count, back.size());
        assertEquals(bytes.length - Bits.SLACK, head.end());
        assertEquals(samples.time(count - 1), head.last());
        for (int i = 0; i < count; i++) {
            assertEquals(samples.time(i), back.time(i));
            assertEquals(Double.doubleToRawLongBits(samples.value(i)), Double.doubleToRawLongBits(back.value(i)));
        }
    }

    @Test
    void aSteadySeriesTakesNextToNoSpace() {
        SampleList samples = new SampleList(0);
        for (int i = 0; i < 480; i++) {
            samples.add(START + i * 15_000L, 42.5);
        }
        Bits bits = new Bits();
        Chunk.write(samples, 0, 480, bits);

        assertTrue(bits.length() < 30, "bytes: " + bits.length());
    }

    @Test
    void aCounterOfWholeNumbersTakesTwoBytesASample() {
        SampleList samples = new SampleList(0);
        Random random = new Random(1);
        double value = 1e9;
        for (int i = 0; i < 480; i++) {
            value += random.nextInt(4_000);
            samples.add(START + i * 15_000L + random.nextInt(4), value);
        }
        Bits bits = new Bits();
        Chunk.write(samples, 0, 480, bits);

        assertTrue(bits.length() < 2.2 * 480, "bytes: " + bits.length());
    }

    @Test
    void bytesWithoutSamplesAreNoChunk() {
        assertThrows(IllegalStateException.class, () -> Chunk.Head.read(new byte[64], 0));
    }
}
