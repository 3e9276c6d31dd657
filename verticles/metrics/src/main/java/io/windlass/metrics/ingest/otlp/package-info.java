/**
 * Translates metrics of OTLP into series, as Prometheus 3 does with its default settings. Field
 * numbers are those of {@code opentelemetry/proto/metrics/v1/metrics.proto}.
 */
package io.windlass.metrics.ingest.otlp;
