package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryRoom;

/** The stores of samples of all tenants. */
public interface Samples {

    /** The samples of a tenant; none if it has no store. */
    SampleSource of(int tenant);

    /** Whether this node has the samples of all nodes; it may still be fetching them. */
    default boolean isWhole() {
        return true;
    }

    /** The memory and the processors of queries. */
    QueryRoom queries();

    /** Takes the samples of a tenant's recording rules. */
    SampleSink sink(int tenant);
}
