package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Counts series by metric and values by label. Thread-safe. */
public final class Cardinality {
    private static final int WORST = 10;

    private final SeriesIndex index;

    private final int active;
    private final int ended;
    private final int seriesMax;
    private final Allowance memory;

    Cardinality(SeriesIndex index, int active, int ended, int seriesMax, Allowance memory) {
        this.index = index;
        this.active = active;
        this.ended = ended;
        this.seriesMax = seriesMax;
        this.memory = memory;
    }

    /**
     * A metric with its number of series, or a label with its number of values.
     *
     * @param name of a metric or a label
     */
    public record Count(String name, int count) {}

    /** The active series, which count against the limit. */
    public int series() {
        return active;
    }

    /** The series that have ended and still have samples. */
    public int ended() {
        return ended;
    }

    /** The tenant's series limit. */
    public int seriesMax() {
        return seriesMax;
    }

    /** The metrics with the most series. */
    public List<Count> metrics(int limit) {
        return index.values(Labels.METRIC).stream()
                .limit(limit)
                .map(value -> new Count(value.value(), value.series()))
                .toList();
    }

    /** The labels with the most values. */
    public List<Count> labels(int limit) {
        return index.names().stream()
                .map(name -> new Count(name, index.valueCount(name)))
                .sorted(Comparator.comparingInt(Count::count).reversed())
                .limit(limit)
                .toList();
    }

    /** The refusal of one more series, which names the metrics that have most of them. */
    public String refusal() {
        String worst = metrics(WORST).stream()
                .map(metric -> metric.name() + " (" + metric.count() + ")")
                .collect(Collectors.joining(", "));
        String limit = active < seriesMax
                ? " and "
                        + ended
                        + " that have ended; labels may take "
                        + SampleRoom.LABELS_PERCENT
                        + "% of their part, and "
                        + memory.shortage()
                : ", as many as metrics.series allows";
        return "there are "
                + active
                + " series"
                + limit
                + (worst.isEmpty() ? "" : ". Most are of " + worst)
                + ": drop labels with many values, delete series, or raise the setting";
    }
}
