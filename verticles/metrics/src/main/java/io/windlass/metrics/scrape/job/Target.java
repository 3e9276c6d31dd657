package io.windlass.metrics.scrape.job;

import io.windlass.metrics.promql.series.Labels;

/**
 * A scrape target.
 *
 * @param pool the name of its job
 * @param address of its metrics
 * @param labels of all of its series, {@code job} and {@code instance} among them
 * @param discovered its labels before relabeling
 * @param intervalMillis between two scrapes
 */
public record Target(
        int tenant,
        String pool,
        String address,
        Labels labels,
        Labels discovered,
        long intervalMillis,
        long timeoutMillis,
        ScrapeOptions options) {
    /** The node itself. */
    public static Target own(Labels labels, long intervalMillis) {
        long timeout = JobDefaults.OF_FILES.timeoutMillis();
        return new Target(0, labels.get("job"), "", labels, labels, intervalMillis, timeout, ScrapeOptions.USUAL);
    }

    public boolean isOwn() {
        return address.isEmpty();
    }
}
