/** The rule files of Prometheus. */
package io.windlass.metrics.alerting.rules;
