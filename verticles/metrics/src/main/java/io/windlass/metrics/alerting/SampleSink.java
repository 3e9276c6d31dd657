package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.Map;

/** A store that takes the samples of recording rules. */
@FunctionalInterface
public interface SampleSink {

    /** Adds the first sample of each value, a float or a histogram, to the series that its key names. */
    void add(long timeMillis, Map<Labels, Series> samples);
}
