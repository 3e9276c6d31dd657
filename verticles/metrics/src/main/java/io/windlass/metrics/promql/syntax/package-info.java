/** Reads, checks and formats the texts of queries, matchers and durations. */
package io.windlass.metrics.promql.syntax;
