package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.series.Labels;
import java.util.Map;

/** A store that takes the samples of recording rules. */
@FunctionalInterface
public interface SampleSink {

    /** Adds a sample to each of these series. */
    void add(long timeMillis, Map<Labels, Double> samples);
}
