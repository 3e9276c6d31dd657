/** Reads the YAML and JSON in which users define rules, receivers and scrape jobs. */
package io.windlass.metrics.config;
