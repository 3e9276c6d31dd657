package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryRoom;
import java.util.Map;

/** The stores of samples of all tenants. */
public interface Samples {
    /** The time of the node's clock, by which alerts, silences and pages go. */
    long nowMillis();

    /** The samples of a tenant; none if it has no store. */
    SampleSource of(int tenant);

    /** Whether this node has the samples of all nodes; it may still be fetching them. */
    default boolean isWhole() {
        return true;
    }

    /** The reasons why samples of a tenant's targets are missing, by job. It does not wait. */
    default Map<String, String> unscraped(int tenant) {
        return Map.of();
    }

    /** The memory and the processors of queries. */
    QueryRoom queries();

    /** Takes the samples of a tenant's recording rules. */
    SampleSink sink(int tenant);
}
