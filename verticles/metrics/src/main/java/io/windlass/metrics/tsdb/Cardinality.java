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
    private final SeriesMemory memory;

    Cardinality(SeriesIndex index, int active, int ended, int seriesMax, SeriesMemory memory) {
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

    /** The reason for the latest refusal of a series, with the metrics that have the most series. */
    public String refusal() {
        String worst = metrics(WORST).stream()
                .map(metric -> metric.name() + " (" + metric.count() + ")")
                .collect(Collectors.joining(", "));
        String most = worst.isEmpty() ? "" : ". Most are of " + worst;
        return active < seriesMax && !memory.lastRefusal().isEmpty()
                ? memory.lastRefusal() + "; there are " + active + " series" + most
                : "there are " + active + " series, as many as metrics.series allows" + most
                        + ": drop labels with many values, delete series, or raise the setting";
    }
}
