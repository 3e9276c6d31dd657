/**
 * Scrape jobs: discovers targets, scrapes them periodically, and marks the series that disappear as
 * stale.
 */
package io.windlass.metrics.scrape;
