package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Histogram;

/** Encodes samples as a {@link WriteRequest}, series by series. Not thread-safe. */
final class WriteRequestBuilder {
    private final ProtobufBuffer out = new ProtobufBuffer();
    private final ProtobufBuffer series = new ProtobufBuffer();

    private SeriesKey key;

    /** Names the series of the next samples. */
    void series(SeriesKey next) {
        if (series.length() == 0 || !next.equals(key)) {
            endSeries();
            key = next;
            series.put(next.toBytes());
        }
    }

    void histogram(long time, Histogram histogram) {
        series.field(WriteRequest.HISTOGRAM, HistogramWire.write(time, histogram));
    }

    void sample(long time, double value) {
        series.put(WriteRequest.SAMPLE).varint(2 + Double.BYTES + ProtobufBuffer.width(time));
        series.put(WriteRequest.VALUE).fixed(value).put(WriteRequest.TIME).varint(time);
    }

    /** The approximate size of the message. */
    int length() {
        return out.length() + series.length();
    }

    /** Returns the message and starts a new one. */
    byte[] finish() {
        endSeries();
        byte[] message = out.toBytes();
        out.clear();
        return message;
    }

    private void endSeries() {
        if (series.length() > 0) {
            out.put(WriteRequest.SERIES).varint(series.length()).put(series);
            series.clear();
        }
    }
}
