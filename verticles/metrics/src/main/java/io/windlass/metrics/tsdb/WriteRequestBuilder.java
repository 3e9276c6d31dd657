package io.windlass.metrics.tsdb;

/** Encodes samples as a {@link WriteRequest}, series by series. Not thread-safe. */
final class WriteRequestBuilder {
    private final ProtobufBuffer out = new ProtobufBuffer();
    private final ProtobufBuffer series = new ProtobufBuffer();

    /** Names the series of the next samples. */
    void series(StoredSeries next) {
        endSeries();
        series.put(next.key.toBytes());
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
