/**
 * Expands labels, annotations and notifications in the language of Go's {@code text/template}, with
 * the functions of Prometheus and of Alertmanager.
 */
package io.windlass.metrics.alerting.template;
