package io.windlass.metrics.ingest.otlp;

import io.windlass.metrics.ingest.Fields;

/** The kinds of data of a metric, with the numbers of their fields. */
enum PointKind {
    GAUGE(5, 7, 8),
    SUM(7, 7, 8),
    HISTOGRAM(9, 9, 10),
    EXPONENTIAL(10, 1, 10),
    SUMMARY(11, 7, 8);

    private static final int CUMULATIVE = 2;

    /** The field of a metric. */
    final int data;

    /** The fields of a data point. */
    final int attributes;

    final int flags;

    PointKind(int data, int attributes, int flags) {
        this.data = data;
        this.attributes = attributes;
        this.flags = flags;
    }

    /** The type in Prometheus. */
    String type(Fields points) {
        return switch (this) {
            case GAUGE -> "gauge";
            case SUM -> points.varint(3) == 0 ? "gauge" : "counter";
            case HISTOGRAM, EXPONENTIAL -> "histogram";
            case SUMMARY -> "summary";
        };
    }

    /** Whether each point is a state, and not the change since the last one. */
    boolean isCumulative(Fields points) {
        return this == GAUGE || this == SUMMARY || points.varint(2) == CUMULATIVE;
    }
}
