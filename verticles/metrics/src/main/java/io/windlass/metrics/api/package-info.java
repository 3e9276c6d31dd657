/** The HTTP API of Prometheus and Alertmanager, and the endpoints of scrape jobs and retention. */
package io.windlass.metrics.api;
