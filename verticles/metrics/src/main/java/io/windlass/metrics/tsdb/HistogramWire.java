package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Reads and writes a native histogram of remote_write 1.0.
 *
 * <pre>
 *   1, 2: count as a number or f64 | 3: sum | 4: schema | 5: threshold | 6, 7: zeros
 *   8: spans | 9: steps between counts | 10: counts f64             of negative buckets
 *   11: spans | 12: steps | 13: counts                              of positive ones
 *   14: 3 for a gauge | 15: time in milliseconds | 16: bounds f64
 *   span     1: buckets without a count in front of it | 2: buckets with one
 * </pre>
 */
final class HistogramWire {
    private static final int BYTES_MAX = 1 << 18;

    /** The most memory for a byte of the message: it may be a bucket, in three maps. */
    private static final int EXPANSION = 256;

    private static final int GAUGE = 3;
    private static final int SCHEMA_MIN = -4;
    private static final int SCHEMA_MAX = 8;

    private double count;
    private double sum;
    private long schema;
    private double threshold;
    private double zeros;
    private boolean isGauge;
    private long time;
    private List<Double> bounds = List.of();
    private final Side negative = new Side();
    private final Side positive = new Side();

    /** Buckets on one side of 0. */
    private static final class Side {
        private final List<long[]> spans = new ArrayList<>();
        private List<Double> counts = List.of();

        void span(WireReader in) {
            long[] span = new long[2];
            while (in.hasNext()) {
                int tag = in.tag();
                if (tag == 0x08) {
                    span[0] = signed(in.varint());
                } else if (tag == 0x10) {
                    span[1] = in.varint();
                } else {
                    in.skip(tag);
                }
            }
            spans.add(span);
        }

        void steps(WireReader in) {
            List<Double> all = new ArrayList<>();
            long count = 0;
            while (in.hasNext()) {
                count += signed(in.varint());
                all.add((double) count);
            }
            counts = all;
        }

        BucketCounts counts() {
            TreeMap<Integer, Double> found = new TreeMap<>();
            long index = 0;
            int next = 0;
            for (long[] span : spans) {
                index += span[0];
                for (long i = 0; i < span[1] && next < counts.size(); i++) {
                    found.put((int) index++, counts.get(next++));
                }
            }
            if (next < counts.size()) {
                throw new WireException("a native histogram has counts without a bucket");
            }
            return BucketCounts.of(found);
        }
    }

    private static long signed(long value) {
        return value >>> 1 ^ -(value & 1);
    }

    private static List<Double> doubles(WireReader in) {
        List<Double> all = new ArrayList<>();
        while (in.hasNext()) {
            all.add(in.fixedDouble());
        }
        return all;
    }

    /** Reads a histogram and adds it to the current series of {@code batch}. */
    static void read(WireReader in, SampleBatch batch) {
        if (in.remaining() > BYTES_MAX) {
            throw new WireException("a native histogram has more than " + BYTES_MAX + " bytes: use fewer buckets");
        }
        long bytes = (long) EXPANSION * in.remaining();
        batch.arrival().take(bytes);
        add(in, batch);
        batch.arrival().release(bytes);
    }

    private static void add(WireReader in, SampleBatch batch) {
        HistogramWire wire = new HistogramWire();
        while (in.hasNext()) {
            wire.field(in.tag(), in);
        }
        if (Series.isStale(wire.sum)) {
            batch.add(wire.time, wire.sum);
            return;
        }
        boolean isKnown = wire.schema >= SCHEMA_MIN && wire.schema <= SCHEMA_MAX;
        if (!isKnown && wire.schema != Histogram.Shape.CUSTOM) {
            throw new WireException("a native histogram has the schema " + wire.schema + ", which is unknown");
        }
        Histogram.Shape shape = new Histogram.Shape((int) wire.schema, wire.threshold, List.copyOf(wire.bounds));
        batch.add(
                wire.time,
                new Histogram(
                        shape,
                        wire.count,
                        wire.sum,
                        wire.zeros,
                        wire.positive.counts(),
                        wire.negative.counts(),
                        wire.isGauge));
    }

    private void field(int tag, WireReader in) {
        switch (tag) {
            case 0x08 -> count = in.varint();
            case 0x11 -> count = in.fixedDouble();
            case 0x19 -> sum = in.fixedDouble();
            case 0x20 -> schema = signed(in.varint());
            case 0x29 -> threshold = in.fixedDouble();
            case 0x30 -> zeros = in.varint();
            case 0x39 -> zeros = in.fixedDouble();
            case 0x42 -> negative.span(in.message());
            case 0x4A -> negative.steps(in.message());
            case 0x52 -> negative.counts = doubles(in.message());
            case 0x5A -> positive.span(in.message());
            case 0x62 -> positive.steps(in.message());
            case 0x6A -> positive.counts = doubles(in.message());
            case 0x70 -> isGauge = in.varint() == GAUGE;
            case 0x78 -> time = in.varint();
            case 0x82 -> bounds = doubles(in.message());
            default -> in.skip(tag);
        }
    }

    /** Encodes a histogram, with its counts as f64. */
    static byte[] write(long time, Histogram histogram) {
        ProtobufBuffer out = new ProtobufBuffer();
        Histogram.Shape shape = histogram.shape();
        out.put(0x11).fixed(histogram.count()).put(0x19).fixed(histogram.sum());
        out.put(0x20).varint(zigzag(shape.schema()));
        out.put(0x29).fixed(shape.threshold()).put(0x39).fixed(histogram.zeros());
        write(out, 0x42, 0x52, histogram.negative());
        write(out, 0x5A, 0x6A, histogram.positive());
        out.put(0x70).varint(histogram.isGauge() ? GAUGE : 0).put(0x78).varint(time);
        out.varint(0x82).varint((long) Double.BYTES * shape.bounds().size());
        shape.bounds().forEach(out::fixed);
        return out.toBytes();
    }

    private static void write(ProtobufBuffer out, int spanTag, int countsTag, BucketCounts buckets) {
        ProtobufBuffer counts = new ProtobufBuffer();
        int first = 0;
        for (int i = 0; i < buckets.size(); i++) {
            counts.fixed(buckets.count(i));
            if (i + 1 == buckets.size() || buckets.index(i + 1) > buckets.index(i) + 1) {
                int gap = buckets.index(first) - (first == 0 ? 0 : buckets.index(first - 1) + 1);
                int span = out.begin(spanTag);
                out.put(0x08)
                        .varint(zigzag(gap))
                        .put(0x10)
                        .varint(i + 1L - first)
                        .end(span);
                first = i + 1;
            }
        }
        out.field(countsTag, counts.toBytes());
    }

    private static long zigzag(long value) {
        return (value << 1) ^ (value >> 63);
    }
}
