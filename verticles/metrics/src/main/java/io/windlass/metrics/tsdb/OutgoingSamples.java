package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.HistogramBucket;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Encodes a batch for another store. Prometheus undoes a whole request for one sample that it refuses, so those that
 * it may refuse travel in lanes of their own. Not thread-safe.
 */
public final class OutgoingSamples {
    /** With the longest labels, a message still fits into a record of a file. */
    private static final int MESSAGE_BYTES = 1 << 15;

    /** The distance from the present within which stores take a sample that is in order. */
    private static final long PUNCTUAL_MILLIS = 600_000;

    private final UnaryOperator<Labels> relabeling;
    private final HistogramForm form;
    private final BiConsumer<Lane, byte[]> messages;
    private final Map<Lane, WriteRequestBuilder> open = new EnumMap<>(Lane.class);

    /** The samples that share requests, in the order that keeps each series in order. */
    public enum Lane {
        NATIVE_HISTOGRAMS,
        /** In order, but old. */
        BACKLOG,
        PUNCTUAL,
        /** Behind a newer sample of their series, or far ahead. */
        OUT_OF_ORDER
    }

    /** The form in which a store gets native histograms. */
    public enum HistogramForm {
        NATIVE,
        /** The series _count, _sum and _bucket, as VictoriaMetrics keeps its own. */
        VMRANGE,
        NONE
    }

    /** Prepares an encoder; {@code relabeling} drops a series by returning no labels. */
    public OutgoingSamples(UnaryOperator<Labels> relabeling, HistogramForm form, BiConsumer<Lane, byte[]> messages) {
        this.relabeling = relabeling;
        this.form = form;
        this.messages = messages;
    }

    /** Passes on the messages of a batch; returns the number of samples whose relabeling has failed. */
    public int write(SampleBatch batch, long nowMillis) {
        int failed = 0;
        for (int i = 0; i < batch.size(); ) {
            long age = nowMillis - batch.time(i);
            Lane inOrder = age > PUNCTUAL_MILLIS ? Lane.BACKLOG : Lane.PUNCTUAL;
            Lane lane = batch.isLate(i) || age < -PUNCTUAL_MILLIS ? Lane.OUT_OF_ORDER : inOrder;
            StoredSeries series = batch.series(i);
            List<Series> parts = series.isPart ? parts(batch, i) : List.of();
            try {
                if (series.isPart) {
                    HistogramParts.joined(parts).forEach(whole -> histogram(lane, whole));
                } else {
                    number(lane, series, batch.time(i), batch.value(i));
                }
            } catch (QueryException | WireException tooLong) {
                failed++;
            }
            i += Math.max(1, parts.size());
        }
        open.forEach((lane, writer) -> messages.accept(lane, writer.finish()));
        return failed;
    }

    /** The parts of one native histogram follow each other. */
    private static List<Series> parts(SampleBatch batch, int first) {
        Labels whole = HistogramParts.whole(batch.series(first).labels);
        long[] time = {batch.time(first)};
        return IntStream.range(first, batch.size())
                .takeWhile(i -> batch.series(i).isPart && batch.time(i) == time[0])
                .mapToObj(i -> new Series(batch.series(i).labels, time, new double[] {batch.value(i)}))
                .takeWhile(part -> HistogramParts.whole(part.labels()).equals(whole))
                .toList();
    }

    private void number(Lane lane, StoredSeries series, long time, double value) {
        Labels labels = relabeling.apply(series.labels);
        if (labels.size() > 0) {
            WriteRequestBuilder writer = begin(lane, labels.equals(series.labels) ? series.key : SeriesKey.of(labels));
            if (form == HistogramForm.VMRANGE && Double.isNaN(value) && !Series.isStale(value)) {
                // VictoriaMetrics drops NaN. Two stale markers a millisecond apart stand for it.
                writer.sample(time - 1, Series.STALE_MARKER);
                writer.sample(time, Series.STALE_MARKER);
            } else {
                writer.sample(time, value);
            }
        }
    }

    private void histogram(Lane lane, Series whole) {
        Labels labels = relabeling.apply(whole.labels());
        if (labels.size() == 0 || form == HistogramForm.NONE) {
            return;
        }
        Histogram histogram = whole.histogram(0).orElseThrow();
        long time = whole.time(0);
        if (form == HistogramForm.NATIVE) {
            begin(Lane.NATIVE_HISTOGRAMS, SeriesKey.of(labels)).histogram(time, histogram);
            return;
        }
        begin(lane, suffixed(labels, "_count")).sample(time, histogram.count());
        begin(lane, suffixed(labels, "_sum")).sample(time, histogram.sum());
        for (HistogramBucket bucket : histogram.buckets()) {
            String range = Numbers.text(bucket.lower()) + "..." + Numbers.text(bucket.upper());
            begin(lane, suffixed(labels.with("vmrange", range), "_bucket")).sample(time, bucket.count());
        }
    }

    private static SeriesKey suffixed(Labels labels, String suffix) {
        return SeriesKey.of(labels.with(Labels.METRIC, labels.metric() + suffix));
    }

    private WriteRequestBuilder begin(Lane lane, SeriesKey key) {
        key.checkLength();
        WriteRequestBuilder writer = open.computeIfAbsent(lane, first -> new WriteRequestBuilder());
        if (writer.length() > MESSAGE_BYTES) {
            messages.accept(lane, writer.finish());
        }
        writer.series(key);
        return writer;
    }
}
