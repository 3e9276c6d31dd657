package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.SampleBatch.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The message of remote_write 1.0, in which samples go from one program to another.
 *
 * <pre>
 *   request    1: series | 3: metadata
 *   series     1: labels | 2: samples | 3: exemplars, not kept | 4: native histograms
 *   sample     1: value f64 | 2: time in milliseconds
 * </pre>
 *
 * <p>It is read by hand: a class for each label and sample, as generated code makes them, costs
 * more than all else that is done with a sample.
 */
public final class WriteRequest {
    static final int SERIES = 0x0A;
    static final int SAMPLE = 0x12;
    static final int VALUE = 0x09;
    static final int TIME = 0x10;

    /** The size at which a new message begins. */
    static final int MESSAGE_BYTES = 2 << 20;

    /** The samples that are stored together, so that a long message needs no long batch. */
    private static final int SLICE_SAMPLES = 4_096;

    /** The same for the copies of a batch, each of which a replica shows whole. A peer link takes this much. */
    private static final int COPY_BYTES = 12 << 20;

    private static final int METADATA = 0x1A;
    private static final int SYMBOL = 0x22;
    private static final int SERIES_2 = 0x2A;
    private static final int LABEL = 0x0A;
    static final int HISTOGRAM = 0x22;

    private WriteRequest() {}

    /**
     * Reads the samples of a message into a batch.
     *
     * @param metadata takes the descriptions of metrics
     * @throws WireException if the message is malformed
     */
    public static void read(byte[] message, SampleBatch batch, Consumer<WireReader> metadata) {
        read(message, batch, metadata, () -> {}, fault -> {
            throw fault;
        });
    }

    /**
     * Reads a message and passes its samples to {@code store} in slices. A malformed message keeps
     * the slices in front of its fault.
     *
     * @return the sum of the outcomes
     * @throws WireException also for a malformed series, after all others are stored
     */
    public static Outcome store(
            byte[] message, SampleBatch batch, Consumer<WireReader> metadata, Function<SampleBatch, Outcome> store) {
        Outcome[] all = {Outcome.NONE};
        List<WireException> first = new ArrayList<>();
        read(
                message,
                batch,
                metadata,
                () -> {
                    if (batch.size() >= SLICE_SAMPLES) {
                        all[0] = all[0].plus(store.apply(batch));
                        batch.reset();
                    }
                },
                fault -> {
                    batch.refuse();
                    if (first.isEmpty()) {
                        first.add(fault);
                    }
                });
        Outcome outcome = all[0].plus(store.apply(batch));
        if (!first.isEmpty()) {
            throw first.get(0);
        }
        return outcome;
    }

    private static void read(
            byte[] message,
            SampleBatch batch,
            Consumer<WireReader> metadata,
            Runnable onSample,
            Consumer<WireException> onBadSeries) {
        WireReader in = new WireReader(message, 0, message.length);
        while (in.hasNext()) {
            int tag = in.tag();
            switch (tag) {
                case SERIES -> {
                    WireReader series = in.message();
                    try {
                        series(message, series, batch, onSample);
                    } catch (WireException fault) {
                        onBadSeries.accept(fault);
                    }
                }
                case METADATA -> metadata.accept(in.message());
                case SYMBOL, SERIES_2 -> throw new WireException("this is remote_write 2.0: have the sender use 1.0");
                default -> in.skip(tag);
            }
        }
    }

    private static void series(byte[] message, WireReader in, SampleBatch batch, Runnable onSample) {
        int labels = in.position();
        int end = labels;
        int tag = 0;
        while (in.hasNext()) {
            tag = in.tag();
            if (tag != LABEL) {
                break;
            }
            in.skip(tag);
            end = in.position();
        }
        if (end == labels) {
            throw new WireException("a series has no labels before its samples");
        }
        batch.series(message, labels, end - labels);
        boolean hasMore = tag != LABEL;
        while (hasMore) {
            switch (tag) {
                case LABEL -> throw new WireException("a series has labels after its samples");
                case SAMPLE -> sample(in.message(), batch);
                case HISTOGRAM -> HistogramWire.read(in.message(), batch);
                default -> in.skip(tag);
            }
            onSample.run();
            hasMore = in.hasNext();
            tag = hasMore ? in.tag() : tag;
        }
    }

    private static void sample(WireReader in, SampleBatch batch) {
        double value = 0;
        long time = 0;
        while (in.hasNext()) {
            int tag = in.tag();
            if (tag == VALUE) {
                value = in.fixedDouble();
            } else if (tag == TIME) {
                time = in.varint();
            } else {
                in.skip(tag);
            }
        }
        batch.add(time, value);
    }

    /** Encodes the samples of a batch without its {@linkplain SampleBatch#losers losers}, as few messages. */
    public static void write(SampleBatch batch, Consumer<byte[]> messages) {
        BitSet omitted = batch.losers();
        int last = omitted.previousClearBit(batch.size() - 1);
        WriteRequestBuilder writer = new WriteRequestBuilder();
        for (int i = omitted.nextClearBit(0); i <= last; i = omitted.nextClearBit(i + 1)) {
            writer.series(batch.series(i).key);
            writer.sample(batch.time(i), batch.value(i));
            if (writer.length() > COPY_BYTES || i == last) {
                messages.accept(writer.finish());
            }
        }
    }

    /** Splits a message of this node between its series; none if it has only one. */
    public static List<byte[]> halves(byte[] message) {
        List<Integer> starts = new ArrayList<>();
        for (WireReader in = new WireReader(message, 0, message.length); in.hasNext(); in.skip(in.tag())) {
            starts.add(in.position());
        }
        int middle = starts.get(starts.size() / 2);
        return middle == 0
                ? List.of()
                : List.of(Arrays.copyOf(message, middle), Arrays.copyOfRange(message, middle, message.length));
    }

    /** Counts the samples in a message of this node. */
    public static int samples(byte[] message) {
        int samples = 0;
        for (WireReader in = new WireReader(message, 0, message.length); in.hasNext(); ) {
            in.tag();
            for (WireReader series = in.message(); series.hasNext(); ) {
                int tag = series.tag();
                series.skip(tag);
                samples += tag == LABEL ? 0 : 1;
            }
        }
        return samples;
    }
}
