/**
 * Expands labels and annotations in the language of Go's {@code text/template}, with the functions
 * of Prometheus.
 */
package io.windlass.metrics.alerting.template;
