package io.windlass.metrics.scrape;

import io.windlass.metrics.promql.Labels;

/**
 * A scrape target.
 *
 * @param address of its metrics
 * @param labels of all of its series, {@code job} and {@code instance} among them
 * @param intervalMillis between two scrapes
 */
public record Target(int tenant, String address, Labels labels, long intervalMillis) {
    public String job() {
        return labels.get("job");
    }

    /** Whether this is the node itself. */
    boolean isOwn() {
        return address.isEmpty();
    }
}
