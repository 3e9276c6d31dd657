/**
 * The query language of Prometheus 3 over series in memory: pure functions without a clock, a file
 * or Vert.x. A store of samples implements {@link io.windlass.metrics.promql.SampleSource}.
 */
package io.windlass.metrics.promql;
