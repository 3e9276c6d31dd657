/**
 * Scrape jobs as values: reads a {@code scrape_config} or a whole {@code prometheus.yml}, and
 * relabels targets and series.
 */
package io.windlass.metrics.scrape.job;
