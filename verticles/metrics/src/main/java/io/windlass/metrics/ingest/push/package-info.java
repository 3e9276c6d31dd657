/**
 * Does the work of a Pushgateway and of the Prometheus that scrapes it. The groups are on the log,
 * and the leader writes their values as samples until they are replaced or deleted.
 */
package io.windlass.metrics.ingest.push;
