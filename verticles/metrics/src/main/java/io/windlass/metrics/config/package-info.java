/** Reads the parts that the configuration files of Prometheus and Alertmanager have in common. */
package io.windlass.metrics.config;
