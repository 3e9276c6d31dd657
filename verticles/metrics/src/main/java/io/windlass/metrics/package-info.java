/**
 * Metrics and alerts: a Prometheus server and an Alertmanager inside the node.
 *
 * <pre>
 *   remote_write, topics --> ingest --+--> tsdb --> promql --> api
 *   targets, own meters ---> scrape --+     |          |
 *                                           v          v
 *         other nodes, another store <-- remote     alerting <--> alertstore
 * </pre>
 *
 * <p>Only {@code alertstore} is on the log. Each node keeps the samples in files of its own.
 *
 * <p>Event loops read requests and send answers. Everything else runs on a few workers, so that a
 * query over a year does not delay transfers.
 */
package io.windlass.metrics;
