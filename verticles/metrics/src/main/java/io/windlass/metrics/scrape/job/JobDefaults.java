package io.windlass.metrics.scrape.job;

import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.syntax.Durations;

/**
 * The members that a job inherits from {@code global}.
 *
 * @param hasExtras whether a scrape also reports its time-out, its sample limit and its size
 */
record JobDefaults(long intervalMillis, long timeoutMillis, Limits limits, Formats formats, boolean hasExtras) {
    static final long INTERVAL_MILLIS_MIN = 100;

    static final JobDefaults OF_FILES = every(60_000);

    static JobDefaults every(long intervalMillis) {
        return new JobDefaults(intervalMillis, 10_000, Limits.NONE, Formats.USUAL, false);
    }

    /** These defaults with the members that {@code config} sets. */
    JobDefaults with(Section config) {
        long interval =
                config.duration("scrape_interval").filter(set -> set > 0).orElse(intervalMillis);
        if (interval < INTERVAL_MILLIS_MIN) {
            throw config.invalid("scrape_interval", "it has to be at least 100ms");
        }
        long timeout =
                config.duration("scrape_timeout").filter(set -> set > 0).orElse(Math.min(timeoutMillis, interval));
        if (timeout > interval) {
            throw config.invalid("scrape_timeout", "it is longer than the interval " + Durations.text(interval));
        }
        if (config.has("scrape_failure_log_file")) {
            config.warn("scrape_failure_log_file", "/api/v1/targets has the last errors");
        }
        return new JobDefaults(
                interval,
                timeout,
                Limits.read(config, limits),
                Formats.read(config, formats),
                config.flag("extra_scrape_metrics", hasExtras));
    }
}
