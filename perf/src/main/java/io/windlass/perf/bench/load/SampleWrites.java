package io.windlass.perf.bench.load;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.SampleBatch;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The remote_write requests of an agent for some counters. Not thread-safe. */
public final class SampleWrites {
    /** The time between two samples of a series. */
    public static final long STEP_MILLIS = 15_000;

    private static final int HOSTS = 100;
    private static final int FIELD_1 = 0x0A;
    private static final int FIELD_2 = 0x12;
    private static final int VALUE = 0x09;
    private static final int TIME = 0x10;

    /**
     * A sample: two tags, a double, and a varint of six bytes, as all times from 1971 to 2109 are.
     */
    private static final int SAMPLE_BYTES = 16;

    private final List<byte[]> labels;
    private final long[] hundredths;
    private final Random random;

    /** The series {@code first} to {@code first + count - 1} of a metric, spread over 100 hosts. */
    public SampleWrites(String metric, int first, int count) {
        this(
                IntStream.range(first, first + count)
                        .mapToObj(i -> labels(metric, i))
                        .toList(),
                first);
    }

    /** Counters that rise by chance; the same seed gives the same samples. */
    public SampleWrites(List<Labels> series, long seed) {
        this.labels = series.stream().map(SampleBatch::key).toList();
        this.hundredths = new long[series.size()];
        this.random = new Random(seed);
    }

    private static Labels labels(String metric, int i) {
        return Labels.of(Labels.METRIC, metric, "host", "host-" + i % HOSTS, "job", "node", "series", "s" + i);
    }

    /** A compressed request with the next sample of each series. */
    public byte[] next(long timeMillis) {
        return next(timeMillis, 1);
    }

    /** A compressed request with the next {@code count} samples of each series. */
    public byte[] next(long firstMillis, int count) {
        int samplesBytes = count * (2 + SAMPLE_BYTES);
        int bytesMax = labels.stream()
                .mapToInt(key -> key.length + SAMPLE_BYTES + samplesBytes)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(bytesMax).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < labels.size(); i++) {
            varint(out.put((byte) FIELD_1), labels.get(i).length + samplesBytes);
            out.put(labels.get(i));
            for (int sample = 0; sample < count; sample++) {
                hundredths[i] += random.nextInt(1_500);
                out.put((byte) FIELD_2).put((byte) SAMPLE_BYTES);
                out.put((byte) VALUE).putDouble(hundredths[i] / 100.0);
                varint(out.put((byte) TIME), firstMillis + sample * STEP_MILLIS);
            }
        }
        return Snappy.compress(Arrays.copyOf(out.array(), out.position()));
    }

    private static void varint(ByteBuffer out, long value) {
        long rest = value;
        for (; rest > 0x7F; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }
}
