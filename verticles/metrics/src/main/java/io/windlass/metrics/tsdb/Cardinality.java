package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Counts series by metric and values by label. Thread-safe. */
public final class Cardinality {
    private static final int WORST = 10;

    private final SeriesIndex index;

    Cardinality(SeriesIndex index) {
        this.index = index;
    }

    /**
     * A metric with its number of series, or a label with its number of values.
     *
     * @param name of a metric or a label
     */
    public record Count(String name, int count) {}

    public int series() {
        return index.size();
    }

    /** The tenant's series limit. */
    public int seriesMax() {
        return index.seriesMax();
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
                .map(name -> new Count(name, index.values(name).size()))
                .sorted(Comparator.comparingInt(Count::count).reversed())
                .limit(limit)
                .toList();
    }

    /** The refusal of one more series, which names the metrics that have most of them. */
    public String refusal() {
        String worst =
                metrics(WORST).stream()
                        .map(metric -> metric.name() + " (" + metric.count() + ")")
                        .collect(Collectors.joining(", "));
        String limit =
                index.size() < index.seriesMax()
                        ? "whose labels take all the memory that metrics.series and the heap allow"
                        : "as many as metrics.series allows";
        return "there are "
                + index.size()
                + " series, "
                + limit
                + ". Most are of "
                + worst
                + ": drop labels with many values, delete series, or raise the setting";
    }
}
